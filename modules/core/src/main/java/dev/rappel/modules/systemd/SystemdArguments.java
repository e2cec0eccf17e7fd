package dev.rappel.modules.systemd;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Arguments of {@code systemd}. Names follow Ansible where the meaning is the same. */
public record SystemdArguments(
        @Doc("The unit; `.service` may be omitted. Required, except with `daemon_reload` alone.")
        @ExampleValue("app.service")
        Optional<String> name,

        @Doc("`started`: running from the binary and unit files on disk; it is restarted only if the running"
                + " process is outdated. `stopped`: not running. `restarted`, `reloaded`: restarted or reloaded"
                + " once in every run, or started if it is stopped. If omitted, the unit is neither started nor"
                + " stopped.")
        @ExampleValue("started")
        Optional<State> state,

        @Doc("Whether the unit starts at boot.") @ExampleValue("true")
        Optional<Boolean> enabled,

        @Doc("Whether the unit is masked, so that it cannot be started.") @ExampleValue("false")
        Optional<Boolean> masked,

        @Doc("Drop-in files, as a map from file name to content. Other existing drop-ins are left unchanged.")
        @DefaultValue("{}")
        @ExampleValue("{10-limits.conf: \"[Service]\\nLimitNOFILE=65536\\n\"}")
        Map<String, String> dropIns,

        @Doc("Files, directories or globs that the service reads at startup, such as its configuration. A change to"
                + " one of them requires a restart, like a change to the unit, its drop-ins, its environment files"
                + " or its binary.")
        @DefaultValue("[]")
        @ExampleValue("[/etc/app/app.conf, /etc/app/conf.d]")
        List<String> reads,

        @Doc("Has no effect with `name`: systemd is reloaded whenever the unit needs it. Without `name`, `true`"
                + " runs `systemctl daemon-reload`, which counts as a change if unit files changed since the last"
                + " reload.")
        @DefaultValue("true")
        boolean daemonReload,

        @Doc("How long starting or stopping may take. Default: derived from the unit's `TimeoutStopSec` and"
                + " `TimeoutStartSec`; 24 hours if one is infinite.")
        @ExampleValue("5m")
        Optional<Duration> deadline) {

    public SystemdArguments {
        if (name.isPresent() && !UnitName.isValid(name.get())) {
            throw new IllegalArgumentException("`" + name.get() + "` is not a valid unit name");
        }
        boolean needsUnit = state.isPresent()
                || enabled.isPresent()
                || masked.isPresent()
                || !dropIns.isEmpty()
                || !reads.isEmpty();
        if (name.isEmpty() && needsUnit) {
            throw new IllegalArgumentException("`name` is required, except with `daemon_reload` alone");
        }
        for (String file : dropIns.keySet()) {
            if (!file.matches("[A-Za-z0-9_@:-][A-Za-z0-9_.@:-]*\\.conf")) {
                throw new IllegalArgumentException(
                        "a drop-in's name must end in `.conf` and contain no directory: `" + file + "`");
            }
        }
        reads = List.copyOf(reads);
        for (String path : reads) {
            if (!path.startsWith("/") || path.lines().count() > 1 || path.contains("=")) {
                throw new IllegalArgumentException("`reads` must list absolute paths without `=`: `" + path + "`");
            }
        }
        if (deadline.filter(d -> d.isNegative() || d.isZero()).isPresent()) {
            throw new IllegalArgumentException("`deadline` must be greater than 0");
        }
    }

    /** Returns the arguments of a task that only names a unit. */
    public static SystemdArguments of(String unit) {
        return new SystemdArguments(
                Optional.of(unit),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                List.of(),
                true,
                Optional.empty());
    }

    /** Whether the unit must be running after the task. */
    boolean wantsRunning() {
        return state.filter(wanted -> wanted != State.STOPPED).isPresent();
    }

    boolean wants(State wanted) {
        return state.equals(Optional.of(wanted));
    }

    /** The desired state of the unit. */
    public enum State {
        STARTED,
        STOPPED,
        RESTARTED,
        RELOADED
    }
}
