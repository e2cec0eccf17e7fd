package dev.rappel.ansible.modules.packages;

import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.packages.PackageArguments;
import dev.rappel.modules.packages.PackageSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Arguments of Ansible's {@code dnf} and {@code yum}. */
public record DnfArguments(
        @FlattenedRecord PackageSelection selection,
        @FlattenedRecord DnfOptions options) {
    /**
     * Converts to the arguments of the native module. This is not done when the task is read, because a role may have
     * tasks for dnf that its hosts never reach.
     *
     * @throws IllegalArgumentException if the task is not supported
     */
    PackageArguments toNative() {
        PackageArguments.State state = switch (selection.state()) {
            case "present", "installed" -> PackageArguments.State.PRESENT;
            case "latest" -> PackageArguments.State.LATEST;
            case "absent", "removed" -> PackageArguments.State.ABSENT;
            default -> throw new IllegalArgumentException("only apt has `state: " + selection.state() + "`");
        };
        if (selection.autoremove() && selection.names().isEmpty()) {
            throw new IllegalArgumentException("`autoremove` without `name` is supported only with apt");
        }
        List<String> words = new ArrayList<>(options.words());
        words.add("--setopt=clean_requirements_on_remove=" + selection.autoremove());
        Map<String, String> environment = new TreeMap<>(selection.environment());
        environment.put("DNF_OPTIONS", String.join(" ", words));
        environment.put("NO_DOWNGRADE", "" + !selection.allowDowngrade());
        return new PackageArguments(
                selection.names(),
                state,
                selection.updateCache().orElse(false),
                Optional.empty(),
                options.installWeakDeps(),
                false,
                environment,
                selection.lockTimeout(),
                selection.deadline());
    }
}
