package dev.rappel.modules.command;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.EnvironmentNames;
import dev.rappel.modules.systemd.UnitName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Arguments on when and how something is run, shared by {@code command} and {@code shell};
 * Ansible's names where the meaning is Ansible's.
 */
public record CommandOptions(
        @Doc(
                        "The folder to run it in; `~/` is the user's home, here and in `creates` and `removes`.")
                @ExampleValue("/srv/app")
                Optional<String> chdir,
        @Doc(
                        "A path or shell pattern; when something by that name exists, there is nothing to do."
                                + " The command must make it, or the task fails.")
                @ExampleValue("/srv/app/.initialised")
                Optional<String> creates,
        @Doc("A path or shell pattern; when nothing by that name exists, there is nothing to do.")
                @ExampleValue("/srv/app/old.lock")
                Optional<String> removes,
        @Doc(
                        "An sh command that only reads; when it ends with status 0, there is nothing to do."
                                + " It must do so after the command, or the task fails.")
                @ExampleValue("grep -q '^ready$' /run/app/state")
                Optional<String> unless,
        @Doc("Text for its standard input; its last line gets an end where it has none.")
                @ExampleValue("yes")
                Optional<String> stdin,
        @Doc("Variables for its environment. Secrets stay out of process lists.")
                @DefaultValue("{}")
                @ExampleValue("{APP_HOME: /srv/app}")
                Map<String, String> environment,
        @Doc("The exit statuses that count as success.")
                @DefaultValue("[0]")
                @ExampleValue("[0, 3]")
                List<Integer> ok,
        @Doc("How long it may run before it is ended and the task fails.")
                @DefaultValue("10m")
                @ExampleValue("90s")
                Duration deadline,
        @Doc(
                        "Whether it only reads. It is then run to look, in plans too, changes nothing,"
                                + " and a status that is not in `ok` fails the task.")
                @DefaultValue("false")
                boolean readOnly,
        @Doc(
                        "The unit that it may stop or restart, or `host`. The command is then guarded like a restart. If a command with `host`"
                                + " reboots the host, the task waits up to `deadline` until the host is back.")
                @ExampleValue("etcd")
                Optional<String> disrupts) {
    private static final String WHOLE_HOST = "host";

    private static final Pattern REPLACED = Pattern.compile("^~(?!/)|\\$\\{?[A-Za-z_]");
    private static final Duration LONGEST = Duration.ofHours(24);

    public CommandOptions {
        if (chdir.filter(c -> !c.startsWith("/") && !c.startsWith("~/")).isPresent()) {
            throw new IllegalArgumentException(
                    "`chdir` must be an absolute path, one that begins with `/` or `~/`");
        }
        for (Optional<String> text : List.of(creates, removes, unless)) {
            if (text.filter(String::isBlank).isPresent()) {
                throw new IllegalArgumentException(
                        "`creates`, `removes` and `unless` must not be empty");
            }
        }
        for (Optional<String> path : List.of(creates, removes)) {
            if (path.filter(p -> REPLACED.matcher(p).find()).isPresent()) {
                throw new IllegalArgumentException(
                        "`creates` and `removes` are paths, with `~/` for the user's home: write out"
                                + " what `~NAME` or `$NAME` stands for");
            }
        }
        if (readOnly && (creates.isPresent() || removes.isPresent() || unless.isPresent())) {
            throw new IllegalArgumentException(
                    "`read_only` does not go with `creates`, `removes` or `unless`: such a"
                            + " command is always run");
        }
        if (readOnly && disrupts.isPresent()) {
            throw new IllegalArgumentException("`read_only` and `disrupts` exclude each other");
        }
        if (disrupts.filter(unit -> !UnitName.isValid(unit)).isPresent()) {
            throw new IllegalArgumentException("`disrupts` takes the name of one unit, or `host`");
        }
        EnvironmentNames.check(environment.keySet());
        if (ok.isEmpty() || ok.stream().anyMatch(s -> s < 0 || s > 255)) {
            throw new IllegalArgumentException("`ok` lists exit statuses, numbers from 0 to 255");
        }
        if (deadline.isNegative() || deadline.isZero() || deadline.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("`deadline` must be more than 0 and at most 24h");
        }
    }

    /** Whether a host can tell that it is not needed. */
    boolean conditional() {
        return creates.isPresent() || removes.isPresent() || unless.isPresent();
    }

    boolean disruptsHost() {
        return disrupts.equals(Optional.of(WHOLE_HOST));
    }

    /** What the command interrupts, according to the playbook. */
    Optional<Disruption> disruption() {
        return disrupts.map(name ->
                new Disruption(
                        disruptsHost()
                                ? new Disruption.WholeHost()
                                : new Disruption.Unit(UnitName.withType(name)),
                        Disruption.Extent.UNKNOWN));
    }
}
