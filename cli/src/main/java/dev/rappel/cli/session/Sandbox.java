package dev.rappel.cli.session;

import dev.rappel.cli.terminal.TerminalQuestions;
import dev.rappel.engine.inventory.ConnectionSettings;
import dev.rappel.engine.plan.CallResolver;
import dev.rappel.engine.plan.Confinement;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.value.NameBindings;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The hosts that a rehearsal can reach. A session in a sandbox connects with these targets only, and never derives a
 * connection from variables, options or configuration files. It has no connection to any other host, nor to this
 * machine.
 */
public final class Sandbox {
    private final List<SshTarget> targets;
    private final Path outputDirectory;
    private final Set<Confinement.SkippedTask> skipped = Collections.synchronizedSet(new LinkedHashSet<>());

    /** @param outputDirectory receives the files that tasks save on this machine */
    public Sandbox(List<SshTarget> targets, Path outputDirectory) {
        if (targets.stream().anyMatch(SshTarget::isLocal)) {
            throw new IllegalArgumentException("a sandbox cannot contain this machine");
        }
        this.targets = List.copyOf(targets);
        this.outputDirectory = outputDirectory;
    }

    /** Returns the tasks that were skipped so far because they would have left the sandbox. */
    public List<Confinement.SkippedTask> skipped() {
        return List.copyOf(skipped);
    }

    /** Excludes hosts with a local connection, whose tasks are meant for this machine. */
    Confinement confinement(Map<String, ConnectionSettings> connections) {
        Set<String> hosts = targets.stream().map(SshTarget::name).collect(Collectors.toCollection(HashSet::new));
        connections.forEach((host, settings) -> {
            if (settings.local()) {
                hosts.remove(host);
            }
        });
        return new Confinement(hosts, outputDirectory, skipped::add);
    }

    HostConnections connect() {
        return HostConnections.open(targets, TerminalQuestions.passphrases());
    }

    /** Removes the hosts outside the sandbox from the plays. */
    PlaybookSession restrict(PlaybookSession session) {
        List<String> outside = session.hosts().stream()
                .filter(host -> !session.calls().mayRunOn(host))
                .toList();
        session.loaded().playbooks().stream()
                .flatMap(playbook -> playbook.plays().stream())
                .forEach(play -> play.hosts().stream().filter(outside::contains).forEach(host -> skip(play, host)));
        return session.without(outside);
    }

    private void skip(Play play, String host) {
        for (Task task : play.tasks()) {
            String title = CallResolver.title(task, _ -> new NameBindings.Unknown());
            skipped.add(new Confinement.SkippedTask(title, host, Confinement.Reason.OTHER_HOST));
        }
    }
}
