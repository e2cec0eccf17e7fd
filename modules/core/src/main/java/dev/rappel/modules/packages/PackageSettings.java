package dev.rappel.modules.packages;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.modules.file.path.BackupScripts;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathUndo;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a change to packages loses besides their versions: holds, edited configuration files of rpm packages, and whether
 * their units are enabled. {@code package-settings.sh} has the reasons.
 *
 * @param settings each begins with the name of its package
 */
public record PackageSettings(List<String> settings) {
    static final PackageSettings NONE = new PackageSettings(List.of());
    static final String FUNCTIONS = ShellResource.compact(PackageSettings.class, "package-settings.sh");

    private static final String PREFIX = "setting ";

    public PackageSettings {
        settings = List.copyOf(settings);
    }

    /** Parses the output of {@code print_settings}, ignoring other lines. */
    static PackageSettings parse(List<String> lines) {
        return new PackageSettings(lines.stream()
                .filter(line -> line.startsWith(PREFIX))
                .map(line -> line.substring(PREFIX.length()))
                .toList());
    }

    /** Returns the step that reverts these changes, between those that bring back what they lose. */
    List<Step> around(Step revert, List<PackagePlan.Changed> changes) {
        String[] lost = changes.stream().flatMap(this::lostBy).distinct().toArray(String[]::new);
        if (lost.length == 0) {
            return List.of(revert);
        }
        return List.of(
                PathChangeSteps.run(script("prepare_setting"), lost),
                revert,
                PathChangeSteps.run(script("restore_setting"), lost),
                PathUndo.inspection(script("inspect_setting"), lost));
    }

    /** An upgrade leaves units enabled or disabled, so a later choice of the operator stays. */
    private Stream<String> lostBy(PackagePlan.Changed change) {
        Stream<String> own = settings.stream().filter(setting -> setting.startsWith(change.name() + " "));
        return change.after().isEmpty()
                ? own.map(setting -> setting.replaceFirst("^(\\S+) edited ", "$1 moved "))
                : own.filter(setting -> !setting.matches("\\S+ (enable|disable) .*"));
    }

    private static String script(String function) {
        return BackupScripts.INSPECTION_FUNCTIONS + FUNCTIONS + "each_setting " + function + " \"$@\"\n";
    }
}
