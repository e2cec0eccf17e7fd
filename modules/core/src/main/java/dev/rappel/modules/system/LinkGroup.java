package dev.rappel.modules.system;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A link group, as {@code update-alternatives --display} of Debian or RHEL prints it.
 *
 * @param link the path of the main link; RHEL does not print it
 * @param current the chosen alternative
 * @param alternatives by path
 */
public record LinkGroup(
        boolean manual, Optional<String> link, Optional<String> current, Map<String, Alternative> alternatives) {
    private static final Pattern ALTERNATIVE =
            Pattern.compile("(?m)^(/.*) - (?:family \\S+ )?priority (-?\\d+)((?:\\n +(?:slave|follower) .*)*)");
    private static final Pattern FOLLOWER = Pattern.compile("(?:slave|follower) (\\S+): (/.*)");

    /** One alternative. The links of its subcommands are empty strings on RHEL. */
    public record Alternative(int priority, List<AlternativesArguments.Subcommand> subcommands) {
        boolean has(List<AlternativesArguments.Subcommand> wanted) {
            return wanted.size() == subcommands.size()
                    && wanted.stream()
                            .allMatch(one -> subcommands.contains(one)
                                    || subcommands.contains(
                                            new AlternativesArguments.Subcommand(one.name(), "", one.path())));
        }
    }

    static LinkGroup parse(String output) {
        Map<String, Alternative> alternatives = new TreeMap<>();
        ALTERNATIVE
                .matcher(output)
                .results()
                .forEach(found -> alternatives.put(
                        found.group(1),
                        new Alternative(
                                Integer.parseInt(found.group(2)),
                                FOLLOWER.matcher(found.group(3))
                                        .results()
                                        .map(follower -> new AlternativesArguments.Subcommand(
                                                follower.group(1),
                                                find(
                                                                output,
                                                                "(?:slave|follower) " + Pattern.quote(follower.group(1))
                                                                        + " is (.*)")
                                                        .orElse(""),
                                                follower.group(2)))
                                        .toList())));
        return new LinkGroup(
                find(output, "\\S+ - (?:status is )?(manual).*").isPresent(),
                find(output, "link \\S+ is (/.*)"),
                find(output, "link currently points to (.*)"),
                alternatives);
    }

    private static Optional<String> find(String output, String line) {
        return Pattern.compile("(?m)^ *" + line + "$")
                .matcher(output)
                .results()
                .findFirst()
                .map(found -> found.group(1));
    }
}
