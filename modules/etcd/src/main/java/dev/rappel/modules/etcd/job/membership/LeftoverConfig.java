package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.config.ConfigSources;
import dev.rappel.modules.etcd.format.config.ConfigSources.TextFile;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.UnitSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The configuration files that a joining host has and the template has not. The join does not overwrite them, and
 * systemd still reads them. Performs no I/O.
 *
 * @param overriding the files that would override the new member's command, identity or paths
 * @param unit the new member's unit, with the drop-ins that stay
 */
record LeftoverConfig(List<String> overriding, UnitSettings unit) {
    /** The options whose values the join decides or checks. Any other may differ from host to host. */
    private static final Pattern DECIDED_BY_JOIN =
            Pattern.compile("name|initial-cluster(-state)?|discovery.*|force-new-cluster|.*-(urls|dir|file)");

    private static final String LOCAL_UNITS = "/etc/systemd/system/";

    /**
     * @param present the files on the joining host
     * @param wanted the new member's configuration
     */
    static LeftoverConfig of(ConfigSources present, MemberConfig wanted) {
        ConfigSources copied = wanted.source();
        UnitSettings copiedUnit = new UnitSettings(copied.unitFiles(), present.specifiers());
        List<TextFile> environment = without(present.environmentFiles(), copied.environmentFiles());
        List<String> overriding = new ArrayList<>();
        List<TextFile> units = new ArrayList<>(copied.unitFiles());
        for (TextFile file : without(present.unitFiles(), copied.unitFiles())) {
            UnitSettings alone = new UnitSettings(List.of(file), present.specifiers());
            if (!isDropIn(file)) {
                // systemd prefers a unit in /etc to a packaged one.
                if (file.path().startsWith(LOCAL_UNITS)) {
                    overriding.add(file.path());
                }
            } else if (alone.value("ExecStart").isPresent() || overrides(alone.variables(environment), wanted)) {
                overriding.add(file.path());
            } else {
                units.add(file);
            }
        }
        environment.stream()
                .filter(file -> copiedUnit.loads(file.path()) && overrides(UnitSettings.variables(file), wanted))
                .forEach(file -> overriding.add(file.path()));
        units.sort(Comparator.comparing(file -> isDropIn(file) ? fileName(file.path()) : ""));
        return new LeftoverConfig(overriding, new UnitSettings(units, present.specifiers()));
    }

    private static List<TextFile> without(List<TextFile> files, List<TextFile> others) {
        return files.stream()
                .filter(file -> others.stream().noneMatch(other -> other.path().equals(file.path())))
                .toList();
    }

    private static boolean isDropIn(TextFile file) {
        return file.path().endsWith(".conf");
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static boolean overrides(Map<String, String> variables, MemberConfig wanted) {
        return variables.entrySet().stream()
                .anyMatch(variable -> isExpanded(variable.getKey(), wanted)
                        || UnitSettings.optionOf(variable.getKey())
                                .filter(option -> overrides(option, variable.getValue(), wanted))
                                .isPresent());
    }

    private static boolean overrides(String option, String value, MemberConfig wanted) {
        if (wanted.configFile().isPresent()) {
            return option.equals("config-file") && !wanted.configFile().get().equals(value);
        }
        Optional<ConfigSetting> setting = wanted.setting(option);
        // etcd exits if an option is both a flag and a variable.
        return setting.filter(s -> s.form() == ConfigSetting.Form.FLAG).isPresent()
                || (DECIDED_BY_JOIN.matcher(option).matches()
                        && !setting.map(ConfigSetting::value).orElse("").equals(value));
    }

    /** Whether the unit's command uses the variable, as Debian's does {@code DAEMON_ARGS}. */
    private static boolean isExpanded(String variable, MemberConfig wanted) {
        Pattern reference = Pattern.compile("\\$\\{?" + Pattern.quote(variable) + "\\b");
        return new UnitSettings(wanted.source().unitFiles(), Map.of())
                .list("Service", "ExecStart").stream().anyMatch(reference.asPredicate());
    }

    /** Returns the acts that rename the overriding files to hidden ones, which systemd does not read. */
    Stream<Act> acts() {
        return overriding.stream().map(path -> {
            String kept = path.substring(0, path.lastIndexOf('/') + 1) + "." + fileName(path) + ".rappel-before";
            return Act.quiet(
                    Act.Kind.REMOVE,
                    path,
                    "would override the new member's configuration; kept as " + kept,
                    ScriptFactory.step(
                            ShellResource.DURABLE + "mv -T --backup=numbered -- \"$1\" \"$2\" && flush \"$1\" \"$2\"",
                            path,
                            kept));
        });
    }
}
