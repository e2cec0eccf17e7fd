package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.NameValueParser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Detects a running member whose options differ from what its unit now specifies. File timestamps
 * miss some such changes, for example a deleted drop-in.
 */
public final class UnappliedConfigCheck {
    /**
     * Matches the environment variables that etcd and the Go runtime read. Only these are collected from the process.
     */
    private static final Pattern RELEVANT_VARIABLE = Pattern.compile("ETCD_.*|GO[A-Z].*");

    private UnappliedConfigCheck() {}

    /**
     * Whether the process and the unit differ. Returns false if that cannot be determined, because
     * of a wrapper or a value that only systemd can expand.
     *
     * @param common the variables that systemd passes to every service, as {@code NAME=value}
     */
    public static boolean in(MemberConfig config, List<String> common) {
        return !config.wrapper()
                && config.source()
                        .process()
                        .filter(process -> differs(flags(config.settings()), flags(process), Map.of())
                                || differs(
                                        variables(config.source()),
                                        NameValueParser.pairs(process.environment()),
                                        NameValueParser.pairs(common)))
                        .isPresent();
    }

    /**
     * Compares configured and actual values.
     *
     * @param configured the values that the unit sets
     * @param inherited values that the process may have from elsewhere
     */
    private static boolean differs(
            Map<String, String> configured, Map<String, String> actual, Map<String, String> inherited) {
        if (configured.values().stream().anyMatch(SpecifierExpansion::hasUnexpanded)) {
            return false;
        }
        Map<String, String> all = new HashMap<>(inherited);
        all.putAll(configured);
        return !actual.entrySet().containsAll(configured.entrySet())
                || !all.entrySet().containsAll(actual.entrySet());
    }

    private static Map<String, String> flags(ConfigSources.Running process) {
        return flags(FlagParser.read(process.command(), ""));
    }

    private static Map<String, String> flags(List<ConfigSetting> settings) {
        Map<String, String> flags = new HashMap<>();
        settings.stream().filter(s -> s.form() == ConfigSetting.Form.FLAG).forEach(s -> flags.put(s.name(), s.value()));
        return flags;
    }

    private static Map<String, String> variables(ConfigSources source) {
        Map<String, String> configured = UnitEnvironment.of(
                        source,
                        source.unitFiles().stream()
                                .map(f -> ParsedUnitFile.of(f.path(), f.text()))
                                .toList())
                .values();
        configured.keySet().removeIf(name -> !RELEVANT_VARIABLE.matcher(name).matches());
        return configured;
    }
}
