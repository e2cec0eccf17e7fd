package dev.rappel.modules.command;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.EnvironmentNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Arguments shared by {@code command} and {@code shell} that control when and how the command runs.
 * Names follow Ansible where the meaning is the same.
 */
public record CommandOptions(
        @Doc("The working directory. `~/` is the user's home directory, here and in `creates` and `removes`.")
        @ExampleValue("/srv/app")
        Optional<String> chdir,

        @Doc("A path or glob; if it exists, the command is skipped. The task fails if the command does not create it.")
        @ExampleValue("/srv/app/.initialised")
        Optional<String> creates,

        @Doc("A path or glob; if it does not exist, the command is skipped.") @ExampleValue("/srv/app/old.lock")
        Optional<String> removes,

        @Doc("A read-only sh command that acts as a check. If the check exits with status 0, the command is"
                + " skipped. The task fails if the check still returns a nonzero status after the command has"
                + " run.")
        @ExampleValue("grep -q '^ready$' /run/app/state")
        Optional<String> unless,

        @Doc("The standard input of the command. A missing final newline is added.") @ExampleValue("yes")
        Optional<String> stdin,

        @Doc("Environment variables for the command. Secrets do not appear in the process list.")
        @DefaultValue("{}")
        @ExampleValue("{APP_HOME: /srv/app}")
        Map<String, String> environment,

        @Doc("The exit statuses that count as success.") @DefaultValue("[0]") @ExampleValue("[0, 3]")
        List<Integer> ok,

        @Doc("How long the command may run before it is killed and the task fails.")
        @DefaultValue("10m")
        @ExampleValue("90s")
        Duration deadline,

        @Doc("Whether the command is read-only. If true, then the command also runs during planning and never"
                + " reports a change. An exit status that is not listed in `ok` fails the task.")
        @DefaultValue("false")
        boolean readOnly,

        @Doc("The unit that the command may stop or restart, or `host`. The command is then guarded like a restart."
                + " If a command with `host` reboots the host, the task waits up to `deadline` for the reboot to complete."
                + " With `none`, it does not take turns on the members of a cluster.")
        @ExampleValue("etcd")
        Optional<String> disrupts,

        @Doc("Whether running the command twice does no harm. If a kill cuts it off, it then runs again unasked.")
        @DefaultValue("false")
        boolean repeatable) {
    private static final Pattern EXPANSION = Pattern.compile("^~(?!/)|\\$\\{?[A-Za-z_]");
    private static final Duration MAX_DEADLINE = Duration.ofHours(24);

    public CommandOptions {
        if (chdir.filter(c -> !c.startsWith("/") && !c.startsWith("~/")).isPresent()) {
            throw new IllegalArgumentException("`chdir` must be an absolute path, starting with `/` or `~/`");
        }
        for (Optional<String> text : List.of(creates, removes, unless)) {
            if (text.filter(String::isBlank).isPresent()) {
                throw new IllegalArgumentException("`creates`, `removes` and `unless` must not be empty");
            }
        }
        for (Optional<String> path : List.of(creates, removes)) {
            if (path.filter(p -> EXPANSION.matcher(p).find()).isPresent()) {
                throw new IllegalArgumentException(
                        "`creates` and `removes` expand only `~/`: replace `~NAME` or `$NAME` with the actual path");
            }
        }
        if (readOnly && (creates.isPresent() || removes.isPresent() || unless.isPresent())) {
            throw new IllegalArgumentException(
                    "`read_only` cannot be combined with `creates`, `removes` or `unless`: a read-only command always"
                            + " runs");
        }
        if (readOnly && CommandDisruptions.interrupted(disrupts).isPresent()) {
            throw new IllegalArgumentException("`read_only` and `disrupts` are mutually exclusive");
        }
        CommandDisruptions.checkDeclared(disrupts);
        EnvironmentNames.check(environment.keySet());
        if (ok.isEmpty() || ok.stream().anyMatch(s -> s < 0 || s > 255)) {
            throw new IllegalArgumentException("`ok` must list exit statuses from 0 to 255");
        }
        if (deadline.isNegative() || deadline.isZero() || deadline.compareTo(MAX_DEADLINE) > 0) {
            throw new IllegalArgumentException("`deadline` must be greater than 0 and at most 24h");
        }
    }

    /** Whether a condition on the host can cause the command to be skipped. */
    boolean conditional() {
        return creates.isPresent() || removes.isPresent() || unless.isPresent();
    }

    /** Resolves the path in {@code creates} or {@code removes} against {@code chdir}. */
    String resolve(String path) {
        return path.matches("(?s)~?/.*") || chdir.isEmpty() ? path : chdir.get() + "/" + path;
    }
}
