package dev.rappel.engine.journal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Takes variables out of the {@code -e} arguments that another playbook inherits from a run. */
final class InheritedVariables {
    private static final Pattern PAIR = Pattern.compile("(\\w+)=(?:[^\\s'\"]|'[^']*'|\"[^\"]*\")*\\s*");

    private InheritedVariables() {}

    /** @param set the variables that the arguments are known to set */
    static List<String> without(List<String> dropped, List<String> arguments, List<String> set) {
        List<String> kept = new ArrayList<>();
        Set<String> withdrawn = new HashSet<>();
        for (String argument : arguments) {
            if (!PAIR.matcher(argument.strip()).replaceAll("").isEmpty()) {
                kept.add(argument);
                continue;
            }
            List<String> pairs = new ArrayList<>();
            PAIR.matcher(argument).results().forEach(pair -> {
                if (dropped.contains(pair.group(1))) {
                    withdrawn.add(pair.group(1));
                } else {
                    pairs.add(pair.group().strip());
                }
            });
            if (!pairs.isEmpty()) {
                kept.add(String.join(" ", pairs));
            }
        }
        // A file or a mapping cannot be edited, and may also set what a pair has overridden.
        List<String> opaque = kept.stream()
                .filter(argument -> !PAIR.matcher(argument.strip()).lookingAt())
                .toList();
        dropped.stream()
                .filter(name -> set.contains(name)
                        && (!withdrawn.contains(name)
                                || opaque.stream().anyMatch(argument -> !argument.startsWith("!"))))
                .forEach(name -> kept.add("!" + name));
        return kept;
    }
}
