package dev.rappel.ansible.modules.packages;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.packages.AptOptions;
import dev.rappel.modules.packages.PackageSelection;
import java.util.Optional;

/** Arguments of Ansible's {@code package}: those of every package manager. */
public record AnsiblePackageArguments(
        @FlattenedRecord PackageSelection selection,
        @FlattenedRecord AptOptions apt,
        @FlattenedRecord DnfOptions dnf,

        @Doc("The package manager, which must be the host's.") @DefaultValue("auto")
        String use) {
    public AnsiblePackageArguments {
        use = use.replaceFirst("^ansible\\.(builtin|legacy)\\.", "").replaceFirst("^(yum|dnf5)$", "dnf");
        if (!use.matches("auto|apt|dnf|zypper")) {
            throw new IllegalArgumentException("`use` must be `auto`, `apt`, `dnf`, `yum` or `zypper`");
        }
    }

    /** Returns why the host's package manager cannot perform this task. */
    public Optional<String> mismatch(PackageManager manager) {
        if (manager == PackageManager.NONE) {
            return Optional.of("this host has neither apt-get, dnf nor zypper");
        }
        if (!use.equals("auto") && !use.equalsIgnoreCase(manager.name())) {
            return Optional.of("this host does not use " + use);
        }
        if (manager != PackageManager.DNF
                && (!dnf.words().isEmpty() || dnf.installWeakDeps().isPresent())) {
            return Optional.of("the task has arguments that only dnf takes");
        }
        return manager != PackageManager.APT && !apt.equals(AptOptions.DEFAULTS)
                ? Optional.of("the task has arguments that only apt takes")
                : Optional.empty();
    }
}
