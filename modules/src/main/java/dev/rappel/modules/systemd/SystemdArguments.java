package dev.rappel.modules.systemd;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Arguments of {@code systemd}; Ansible's names where the meaning is Ansible's. */
public record SystemdArguments(
        @Doc("The unit; `.service` may be left out. Required, except with `daemon_reload` alone.")
                @ExampleValue("app.service")
                Optional<String> name,
        @Doc(
                        "`started`: it runs, with the program and the unit that are on disk: it is"
                                + " restarted exactly when the running process differs. `stopped`: it"
                                + " does not run. `restarted`, `reloaded`: it is restarted or reloaded once in every run,"
                                + " or started if it is stopped. Left out: whether it runs is not looked at.")
                @ExampleValue("started")
                Optional<State> state,
        @Doc("Whether it starts with the host.") @ExampleValue("true") Optional<Boolean> enabled,
        @Doc("Whether it cannot be started at all.") @ExampleValue("false")
                Optional<Boolean> masked,
        @Doc(
                        "Drop-in files by their names, each with its text; those that stand there and"
                                + " are not named are left alone.")
                @DefaultValue("{}")
                @ExampleValue("{10-limits.conf: \"[Service]\\nLimitNOFILE=65536\\n\"}")
                Map<String, String> dropIns,
        @Doc(
                        "Files that the service reads when it starts, such as its own configuration,"
                                + " folders of them and patterns: a change of one needs a restart, as one"
                                + " of the unit, its drop-ins, its environment files and its program"
                                + " does.")
                @DefaultValue("[]")
                @ExampleValue("[/etc/app/app.conf, /etc/app/conf.d]")
                List<String> reads,
        @Doc(
                        "With `name` it has no effect: systemd reloads its files whenever the unit needs that."
                                + " Without `name`, `true` runs `systemctl daemon-reload`, which counts as a change"
                                + " if unit files changed since the last one.")
                @DefaultValue("true")
                boolean daemonReload,
        @Doc(
                        "How long starting or stopping may take. Left out: as long as systemd itself"
                                + " lets the unit, by its `TimeoutStopSec` and `TimeoutStartSec`.")
                @ExampleValue("5m")
                Optional<Duration> deadline) {

    public SystemdArguments {
        if (name.isPresent() && !UnitName.isValid(name.get())) {
            throw new IllegalArgumentException("`" + name.get() + "` is not a unit's name");
        }
        boolean needsUnit =
                state.isPresent()
                        || enabled.isPresent()
                        || masked.isPresent()
                        || !dropIns.isEmpty()
                        || !reads.isEmpty();
        if (name.isEmpty() && needsUnit) {
            throw new IllegalArgumentException(
                    "`name` is required, except with `daemon_reload` alone");
        }
        for (String file : dropIns.keySet()) {
            if (!file.matches("[A-Za-z0-9_@:-][A-Za-z0-9_.@:-]*\\.conf")) {
                throw new IllegalArgumentException(
                        "a drop-in's name ends in `.conf` and has no folder: `" + file + "`");
            }
        }
        reads = List.copyOf(reads);
        for (String path : reads) {
            if (!path.startsWith("/") || path.lines().count() > 1 || path.contains("=")) {
                throw new IllegalArgumentException(
                        "`reads` names files by absolute paths without `=`: `" + path + "`");
            }
        }
        if (deadline.filter(d -> d.isNegative() || d.isZero()).isPresent()) {
            throw new IllegalArgumentException("`deadline` must be longer than nothing");
        }
    }

    /** Whether the unit must be running after the task. */
    boolean wantsRunning() {
        return state.filter(wanted -> wanted != State.STOPPED).isPresent();
    }

    boolean wants(State wanted) {
        return state.equals(Optional.of(wanted));
    }

    /** The wanted state of the unit. */
    public enum State {
        STARTED,
        STOPPED,
        RESTARTED,
        RELOADED
    }
}
