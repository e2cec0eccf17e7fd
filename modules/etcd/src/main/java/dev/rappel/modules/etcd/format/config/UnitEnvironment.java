package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The environment that a systemd unit passes to its process.
 *
 * @param all the assignments from {@code Environment=} and then from the environment files; the
 *     last one for a name wins
 */
record UnitEnvironment(List<Assigned> all) {
    /**
     * One variable assignment.
     *
     * @param value the value, with specifiers expanded
     */
    record Assigned(String name, String value, SettingLocation place) {
        /** Whether an {@code UnsetEnvironment=} entry matches, by name or as a full assignment. */
        private boolean isOf(String word) {
            return word.equals(name) || word.equals(name + "=" + value);
        }

        /** Returns the etcd option that this variable sets, if any. */
        private Optional<ConfigSetting> option() {
            return name.equals("ETCD_UNSUPPORTED_ARCH") || name.equals("ETCD_CONFIG_FILE")
                    ? Optional.empty()
                    : ReplacementOption.flag(name)
                            .map(flag -> new ConfigSetting(flag, value, ConfigSetting.Form.VARIABLE, place));
        }
    }

    UnitEnvironment {
        all = List.copyOf(all);
    }

    static UnitEnvironment of(ConfigSources source, List<ParsedUnitFile> units) {
        List<Assigned> all = new ArrayList<>();
        List<String> unset = new ArrayList<>();
        for (ParsedUnitFile unit : units) {
            for (ParsedUnitFile.Directive directive : unit.service("Environment")) {
                if (directive.isEmpty(unit.text())) {
                    all.clear();
                }
                all.addAll(assigned(unit, directive, source.specifiers()));
            }
            for (ParsedUnitFile.Directive directive : unit.service("UnsetEnvironment")) {
                if (directive.isEmpty(unit.text())) {
                    unset.clear();
                }
                unit.words(directive).forEach(word -> unset.add(word.value()));
            }
        }
        for (ConfigSources.TextFile file : source.environmentFiles()) {
            for (ParsedEnvironmentFile.Variable variable :
                    ParsedEnvironmentFile.of(file.path(), file.text()).variables()) {
                SettingLocation place = new SettingLocation.FileVariable(file.path(), file.text(), variable);
                all.add(new Assigned(variable.name(), variable.value(), place));
            }
        }
        // systemd applies this last, regardless of the directive's position.
        all.removeIf(one -> unset.stream().anyMatch(one::isOf));
        return new UnitEnvironment(all);
    }

    static List<Assigned> assigned(
            ParsedUnitFile unit, ParsedUnitFile.Directive directive, Map<String, String> specifiers) {
        List<Assigned> found = new ArrayList<>();
        List<UnitWord> words = unit.words(directive);
        for (UnitWord word : words) {
            int equals = word.value().indexOf('=');
            if (equals > 0) {
                found.add(new Assigned(
                        word.value().substring(0, equals),
                        SpecifierExpansion.specifiers(word.value().substring(equals + 1), specifiers),
                        new SettingLocation.UnitVariable(
                                unit.path(), unit.text(), directive, word, words.size() == 1)));
            }
        }
        return found;
    }

    Optional<Assigned> last(String name) {
        return all.stream().filter(one -> one.name().equals(name)).reduce((_, last) -> last);
    }

    Map<String, String> values() {
        Map<String, String> values = new HashMap<>();
        all.forEach(one -> values.put(one.name(), one.value()));
        return values;
    }

    /**
     * Returns every occurrence of every etcd option. Package-owned files are never edited, so their
     * assignments are included only if not overridden.
     */
    List<ConfigSetting> options() {
        List<ConfigSetting> found = new ArrayList<>();
        for (Assigned one : all) {
            if (!ConfigSources.isPackaged(one.place().path())
                    || last(one.name()).filter(one::equals).isPresent()) {
                one.option().ifPresent(found::add);
            }
        }
        return found;
    }
}
