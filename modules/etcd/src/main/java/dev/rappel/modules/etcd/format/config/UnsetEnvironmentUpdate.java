package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Updates a unit's {@code UnsetEnvironment=} directive, which overrides every assignment, to match the translated
 * configuration.
 *
 * @param kept the variables that are set afterwards
 * @param removed the variables that are removed
 */
record UnsetEnvironmentUpdate(Set<String> kept, Set<String> removed) {
    static UnsetEnvironmentUpdate of(List<ConfigTranslator.Outcome> outcomes, List<ReplacementOption> added) {
        Set<String> here = new LinkedHashSet<>();
        Set<String> gone = new LinkedHashSet<>();
        for (ConfigTranslator.Outcome outcome : outcomes) {
            if (outcome.setting().form() == ConfigSetting.Form.VARIABLE) {
                (outcome.changed() ? gone : here)
                        .add(ReplacementOption.variable(outcome.setting().name()));
                outcome.replacements().forEach(given -> here.add(ReplacementOption.variable(given.name())));
            }
        }
        added.forEach(given -> here.add(ReplacementOption.variable(given.name())));
        gone.removeAll(here);
        return new UnsetEnvironmentUpdate(here, gone);
    }

    /** Returns the variables that the drop-in must unset because a package-owned unit still sets them. */
    List<String> over(ParsedUnitFile unit) {
        return removed.stream()
                .filter(name -> unit.variables().stream().anyMatch(v -> v.startsWith(name + "=")))
                .toList();
    }

    /** Returns the edits that stop a unit from unsetting variables that are now needed. */
    List<TextEdit> within(ParsedUnitFile unit) {
        List<TextEdit> edits = new ArrayList<>();
        for (ParsedUnitFile.Directive directive : unit.service("UnsetEnvironment")) {
            List<UnitWord> words = unit.words(directive);
            List<UnitWord> back =
                    words.stream().filter(w -> kept.contains(w.value())).toList();
            boolean all = back.size() == words.size();
            back.forEach(word ->
                    edits.addAll(new SettingLocation.UnitVariable(unit.path(), unit.text(), directive, word, all)
                            .rewrite(List.of())));
        }
        return edits;
    }
}
