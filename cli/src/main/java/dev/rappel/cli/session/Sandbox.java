package dev.rappel.cli.session;

import dev.rappel.cli.terminal.TerminalQuestions;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.ssh.config.SshTarget;
import java.nio.file.Path;
import java.util.List;

/**
 * The hosts that a rehearsal can reach. A session in a sandbox connects with these targets only, and never derives a
 * connection from variables, options or configuration files. It has no connection to any other host, nor to this
 * machine.
 */
public final class Sandbox {
    private final List<SshTarget> targets;
    private final HostScope scope;

    /** @param outputDirectory receives the files that tasks save on this machine */
    public Sandbox(List<SshTarget> targets, Path outputDirectory) {
        if (targets.stream().anyMatch(SshTarget::isLocal)) {
            throw new IllegalArgumentException("a sandbox cannot contain this machine");
        }
        this.targets = List.copyOf(targets);
        this.scope = new HostScope(targets.stream().map(SshTarget::name).toList(), outputDirectory);
    }

    public HostScope scope() {
        return scope;
    }

    HostConnections connect() {
        return HostConnections.open(targets, TerminalQuestions.passphrases());
    }
}
