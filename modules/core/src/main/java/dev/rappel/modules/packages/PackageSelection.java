package dev.rappel.modules.packages;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.EnvironmentNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments that all of Ansible's package modules take. */
public record PackageSelection(
        @Doc("The packages.") Optional<List<String>> name,

        @Doc("The desired state, such as `present`, `latest` or `absent`.") @DefaultValue("present")
        String state,

        @Doc("Whether to refresh the package lists first.") Optional<Boolean> updateCache,

        @Doc("Whether to remove dependencies that are no longer needed.") @DefaultValue("false")
        boolean autoremove,

        @Doc("Whether an older version may replace the installed one.") @DefaultValue("false")
        boolean allowDowngrade,

        @Doc("How long to wait for the package lock, in seconds.") @DefaultValue("60")
        int lockTimeout,

        @Doc("Environment variables for the package manager.") @DefaultValue("{}")
        Map<String, String> environment,

        @Doc("The time limit for each command of the package manager.") @DefaultValue("30m")
        Duration deadline) {
    public PackageSelection {
        name = name.map(CommaSeparated::split);
        if (!state.matches("present|latest|absent|build-dep|fixed|installed|removed")) {
            throw new IllegalArgumentException("`state` must be `present`, `latest` or `absent`, not `" + state + "`");
        }
        EnvironmentNames.check(environment.keySet());
        if (lockTimeout < 0) {
            throw new IllegalArgumentException("`lock_timeout` must not be negative");
        }
        if (!deadline.isPositive()) {
            throw new IllegalArgumentException("`deadline` must be greater than 0");
        }
    }

    /** Names the packages that the task removes if they are installed. */
    public List<String> removals() {
        List<String> removals = new ArrayList<>();
        if (state.matches("absent|removed")) {
            removals.addAll(PackageTransaction.describe(names()));
        }
        if (autoremove) {
            removals.add("packages that are no longer needed");
        }
        return removals;
    }

    public List<String> names() {
        return name.orElse(List.of());
    }
}
