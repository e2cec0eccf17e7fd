package dev.rappel.cli.session;

import dev.rappel.cli.terminal.TerminalQuestions;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Connection and output options shared by all commands that connect to hosts. */
public final class ConnectingCommandOptions {
    /** The default for {@code --forks}. Throughput peaks at about this many concurrent connections. */
    private static final int DEFAULT_FORKS = 40;

    @Option(
            names = {"-f", "--forks"},
            paramLabel = "N",
            description = "Maximum number of hosts to process in parallel (default: 40).")
    private int forks = DEFAULT_FORKS;

    @Option(
            names = {"-b", "--become"},
            description = "Run tasks as root unless they specify otherwise.")
    private boolean become;

    @Option(
            names = {"-k", "--ask-pass"},
            description = "Prompt for the SSH password, once for all hosts.")
    private boolean askPassword;

    @Option(
            names = {"-K", "--ask-become-pass"},
            description = "Prompt for the sudo password, once for all hosts.")
    private boolean askBecomePassword;

    @Option(
            names = {"-v", "--verbose"},
            description = "Also show unchanged tasks and full diffs. -vv and -vvv mean the same.")
    private boolean[] verbose = {};

    @Option(names = "--json", description = "Print JSON Lines on standard output.")
    private boolean json;

    int forks() throws Failure {
        if (forks < 1 || forks > 1000) {
            throw Failure.of(Failure.Kind.USAGE, "--forks takes a number from 1 to 1000");
        }
        return forks;
    }

    public boolean become() {
        return become;
    }

    public boolean verbose() {
        return verbose.length > 0;
    }

    int verbosity() {
        return verbose.length;
    }

    public boolean json() {
        return json;
    }

    /** Prompts for the passwords requested with {@code -k} and {@code -K}. */
    EnteredPasswords passwords() throws Failure, InterruptedException {
        Optional<Value.Secret> login = Optional.empty();
        if (askPassword) {
            login = Optional.of(secret(TerminalQuestions.password("SSH password")));
        }
        if (!askBecomePassword) {
            return new EnteredPasswords(login, Optional.empty());
        }
        String sudo = TerminalQuestions.password("sudo password" + (askPassword ? " (default: the SSH password)" : ""));
        return new EnteredPasswords(login, sudo.isEmpty() ? login : Optional.of(secret(sudo)));
    }

    private static Value.Secret secret(String typed) {
        return new Value.Secret(new Value.Text(typed));
    }
}
