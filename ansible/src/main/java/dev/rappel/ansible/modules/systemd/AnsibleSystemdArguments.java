package dev.rappel.ansible.modules.systemd;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.UnimplementedValues;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.systemd.SystemdArguments;
import dev.rappel.modules.systemd.UnitName;
import java.time.Duration;
import java.util.Optional;

/** Arguments of Ansible's {@code systemd_service}, and of {@code service} on a host with systemd. */
public record AnsibleSystemdArguments(
        @Doc("The unit; `.service` may be omitted.") @ExampleValue("app")
        Optional<String> name,

        @Doc(
                "`started` and `stopped` act only if needed. `restarted` and `reloaded` always act, and start a stopped unit.")
        @ExampleValue("started")
        Optional<SystemdArguments.State> state,

        @Doc("Whether the unit starts at boot.") @ExampleValue("true")
        Optional<Boolean> enabled,

        @Doc("Whether the unit is masked.") @ExampleValue("false")
        Optional<Boolean> masked,

        @Doc("Whether enabling or masking may replace existing links.") @DefaultValue("false")
        boolean force,

        @Doc("Whether systemd first reloads its unit files. This is not reported as a change.") @DefaultValue("false")
        boolean daemonReload,

        @Doc("Whether systemd first executes itself again. This is not reported as a change.") @DefaultValue("false")
        boolean daemonReexec,

        @Doc("Whether to return as soon as the job is queued. Ignored if the job interrupts a cluster member.")
        @DefaultValue("false")
        boolean noBlock,

        @Doc("The service manager to use. `user` and `global` need ansible-core.")
        @DefaultValue("system")
        @UnimplementedValues(value = "user|global", selectsTarget = true)
        String scope,

        @Doc("The service manager: `auto` or `systemd`.") @DefaultValue("auto")
        String use,

        @Doc("Has no effect with systemd.") @ExampleValue("5")
        Optional<Value> sleep,

        @Doc("Has no effect with systemd.") @ExampleValue("appd")
        Optional<String> pattern,

        @Doc("Has no effect with systemd.") @ExampleValue("default")
        Optional<String> runlevel,

        @Doc("Has no effect with systemd.") @ExampleValue("eth0")
        Optional<String> arguments,

        @Doc("How long to wait for the job. systemd also applies the unit's own timeouts.")
        @DefaultValue("24h")
        @ExampleValue("5m")
        Duration deadline) {

    public AnsibleSystemdArguments {
        if (name.isPresent() && !UnitName.isValid(name.get())) {
            throw new IllegalArgumentException("`" + name.get() + "` is not a valid unit name");
        }
        boolean needsUnit = state.isPresent() || enabled.isPresent() || masked.isPresent();
        if (name.isEmpty() && needsUnit) {
            throw new IllegalArgumentException("`state`, `enabled` and `masked` need `name`");
        }
        if (!scope.equals("system")) {
            throw new IllegalArgumentException(
                    "only `scope: system` is supported; for a user's units, run `systemctl --user` with `command`");
        }
        if (!use.matches("(?i)auto|(?:ansible\\.(?:builtin|legacy)\\.)?systemd(?:_service)?")) {
            throw new IllegalArgumentException("only systemd is supported as the service manager: remove `use`");
        }
        if (!deadline.isPositive()) {
            throw new IllegalArgumentException("`deadline` must be greater than 0");
        }
    }

    /** Whether systemd reads its unit files again before the unit is changed. */
    boolean reloadsManager() {
        return daemonReload || daemonReexec;
    }

    boolean wants(SystemdArguments.State wanted) {
        return state.equals(Optional.of(wanted));
    }
}
