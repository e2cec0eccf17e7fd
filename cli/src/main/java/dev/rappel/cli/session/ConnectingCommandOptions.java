package dev.rappel.cli.session;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.cli.terminal.TerminalQuestions;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.plan.AccessSettings;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.PlanText;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Connection and output options shared by all commands that connect to hosts. */
@OptionGroup(Heading.CONNECTION)
public final class ConnectingCommandOptions {
    /** The default for {@code --forks}. Throughput peaks at about this many concurrent connections. */
    private static final int DEFAULT_FORKS = 40;

    private static final int MAX_FORKS = 1000;
    private static final Duration MIN_LOCK_TIMEOUT = Duration.ofSeconds(5);

    @Option(
            names = {"-f", "--forks"},
            paramLabel = "N",
            description = "Maximum number of hosts to process in parallel (default: 40).")
    private @Nullable Integer forks;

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

    @OptionGroup(Heading.OUTPUT)
    @Option(
            names = {"-v", "--verbose"},
            description =
                    "Also show unchanged tasks, full diffs and the output of running commands. -vv and -vvv mean the same.")
    private boolean[] verbose = {};

    @OptionGroup(Heading.OUTPUT)
    @Option(
            names = {"-D", "--diff"},
            description = "Show a plan's diffs in full. By default, long ones are shortened.")
    private boolean diff;

    @OptionGroup(Heading.OUTPUT)
    @Option(names = "--json", description = "Print JSON Lines on standard output.")
    private boolean json;

    @Option(
            names = "--lock-timeout",
            paramLabel = "TIME",
            description = "How long a host stays locked after the last heartbeat of this command (default: 2m).")
    private String lockTimeout = DurationText.print(HostConnections.LOCK_TIMEOUT);

    @Mixin
    private DirectoryOption directory = new DirectoryOption();

    public DirectoryOption directory() {
        return directory;
    }

    Duration lockTimeout() throws Failure {
        Duration timeout = OptionValues.duration("--lock-timeout", lockTimeout);
        if (timeout.compareTo(MIN_LOCK_TIMEOUT) < 0) {
            throw Failure.of(
                    Failure.Kind.USAGE, "--lock-timeout takes at least " + DurationText.print(MIN_LOCK_TIMEOUT));
        }
        return timeout;
    }

    int forks(AnsibleConfig config) throws Failure {
        if (forks == null) {
            return config.text(AnsibleSetting.FORKS)
                    .map(number -> Math.min(MAX_FORKS, Integer.parseInt(number)))
                    .orElse(DEFAULT_FORKS);
        }
        if (forks < 1 || forks > MAX_FORKS) {
            throw Failure.of(Failure.Kind.USAGE, "--forks takes a number from 1 to " + MAX_FORKS);
        }
        return forks;
    }

    public boolean become() {
        return become;
    }

    public boolean verbose() {
        return verbose.length > 0;
    }

    public boolean diff() {
        return diff;
    }

    /** Returns the renderer of plans, with the detail that the options ask for. */
    public PlanText planText(OutputSanitizer style) {
        return new PlanText(style, verbose(), diff, ZoneId.systemDefault());
    }

    int verbosity() {
        return verbose.length;
    }

    public boolean json() {
        return json;
    }

    /** Returns the request with the prompts of this command. It repeats those of an earlier one if it has a terminal. */
    public PlanRequest withPrompts(PlanRequest request) {
        AccessSettings earlier = request.access();
        askPassword |= earlier.askPass() && TerminalQuestions.canAsk();
        askBecomePassword |= earlier.askBecomePass() && TerminalQuestions.canAsk();
        return request.with(earlier.asking(askPassword, askBecomePassword));
    }

    /** Prompts for the passwords requested with {@code -k} and {@code -K}, or by Ansible's configuration. */
    EnteredPasswords passwords(AnsibleConfig config) throws Failure, InterruptedException {
        Optional<Value.Secret> login = Optional.empty();
        if (askPassword || config.isTrue(AnsibleSetting.ASK_PASS)) {
            login = Optional.of(secret(TerminalQuestions.password("SSH password")));
        }
        if (!askBecomePassword && !config.isTrue(AnsibleSetting.BECOME_ASK_PASS)) {
            return new EnteredPasswords(login, Optional.empty());
        }
        String sudo =
                TerminalQuestions.password("sudo password" + (login.isPresent() ? " (default: the SSH password)" : ""));
        return new EnteredPasswords(login, sudo.isEmpty() ? login : Optional.of(secret(sudo)));
    }

    private static Value.Secret secret(String typed) {
        return new Value.Secret(new Value.Text(typed));
    }
}
