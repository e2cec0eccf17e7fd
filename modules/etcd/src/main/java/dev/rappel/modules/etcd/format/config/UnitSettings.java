package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The directives of a unit as its files set them, for a unit that systemd has not loaded yet.
 *
 * @param files the unit file and its drop-ins, in systemd's order
 * @param specifiers the values of systemd specifiers
 */
public record UnitSettings(List<ConfigSources.TextFile> files, Map<String, String> specifiers) {
    public UnitSettings {
        files = List.copyOf(files);
        specifiers = Map.copyOf(specifiers);
    }

    /** Returns the words of each assignment of a directive, since the empty assignment that last reset it. */
    public List<List<String>> assignments(String section, String key) {
        List<List<String>> assignments = new ArrayList<>();
        for (ConfigSources.TextFile file : files) {
            ParsedUnitFile unit = ParsedUnitFile.of(file.path(), file.text());
            for (ParsedUnitFile.Directive directive : unit.directives(section, key)) {
                if (directive.isEmpty(unit.text())) {
                    assignments.clear();
                } else {
                    assignments.add(unit.words(directive).stream()
                            .map(word -> SpecifierExpansion.specifiers(word.value(), specifiers))
                            .toList());
                }
            }
        }
        return assignments;
    }

    /** Returns the items of a directive that takes a list. */
    public List<String> list(String section, String key) {
        return assignments(section, key).stream().flatMap(List::stream).toList();
    }

    /** Returns the value of a directive in {@code [Service]} that takes a single one. */
    public Optional<String> value(String key) {
        return list("Service", key).stream().reduce((_, last) -> last);
    }

    /** Whether the unit loads this environment file. */
    public boolean loads(String path) {
        List<String> paths = list("Service", "EnvironmentFile");
        return paths.contains(path) || paths.contains("-" + path);
    }

    /** Returns the variables of {@code Environment=}, and of those among these environment files that the unit loads. */
    public Map<String, String> variables(List<ConfigSources.TextFile> environmentFiles) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (String assignment : list("Service", "Environment")) {
            String[] parts = assignment.split("=", 2);
            if (parts.length == 2) {
                variables.put(parts[0], parts[1]);
            }
        }
        environmentFiles.stream().filter(file -> loads(file.path())).forEach(file -> variables.putAll(variables(file)));
        return variables;
    }

    /** Returns the variables in an environment file. */
    public static Map<String, String> variables(ConfigSources.TextFile environmentFile) {
        Map<String, String> variables = new LinkedHashMap<>();
        ParsedEnvironmentFile.of(environmentFile.path(), environmentFile.text())
                .variables()
                .forEach(variable -> variables.put(variable.name(), variable.value()));
        return variables;
    }

    /** Returns the etcd option that a variable sets, if any. */
    public static Optional<String> optionOf(String variable) {
        return ReplacementOption.flag(variable);
    }
}
