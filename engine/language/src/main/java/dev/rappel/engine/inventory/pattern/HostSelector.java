package dev.rappel.engine.inventory.pattern;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.NameSuggestions;
import dev.rappel.engine.inventory.pattern.HostPattern.Names;
import dev.rappel.engine.inventory.pattern.HostPattern.Part;
import dev.rappel.engine.inventory.pattern.HostPattern.Positions;
import dev.rappel.engine.inventory.pattern.HostPattern.Sign;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.syntax.GlobPattern;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects the hosts that match a pattern. */
final class HostSelector {
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    /** Groups that every inventory has. */
    private static final Set<String> IMPLICIT_GROUPS = Set.of(HostGroup.ALL, HostGroup.UNGROUPED);

    private static final int MAX_LISTED_GROUPS = 10;
    private static final String SHOW_GROUPS = "`rappel inventory -i INVENTORY --graph` shows the hosts of each group";

    private final Inventory inventory;
    private final DiagnosticCollector problems;
    private final NameSuggestions suggestions = new NameSuggestions();
    private final List<Part> unknown = new ArrayList<>();
    private final boolean mayBeEmpty;
    private boolean failed;

    /** @param mayBeEmpty whether absent and empty groups are usual, as in a project with optional components */
    HostSelector(Inventory inventory, DiagnosticCollector problems, boolean mayBeEmpty) {
        this.mayBeEmpty = mayBeEmpty;
        this.inventory = inventory;
        this.problems = problems;
    }

    /** Like {@link #select}, but looks for no corrections of unknown names. */
    List<Host> matching(HostPattern pattern, Optional<HostPattern> limit) {
        Set<Host> selected = hosts(pattern);
        limit.ifPresent(one -> selected.retainAll(hosts(one)));
        return failed ? List.of() : List.copyOf(selected);
    }

    List<Host> select(HostPattern pattern, Optional<HostPattern> limit) {
        Set<Host> selected = hosts(pattern);
        boolean matchedBeforeLimit = !selected.isEmpty();
        if (limit.isPresent()) {
            selected.retainAll(hosts(limit.get()));
        }
        if (selected.isEmpty() && unknown.isEmpty() && !failed && !mayBeEmpty) {
            problems.add(
                    matchedBeforeLimit
                            ? Diagnostic.error(
                                            InventoryErrorCode.NOTHING_SELECTED,
                                            "the limit excludes all hosts of `" + pattern + "`",
                                            limit.orElse(pattern)
                                                    .parts()
                                                    .getFirst()
                                                    .span())
                                    .help(SHOW_GROUPS)
                            : Diagnostic.error(
                                            InventoryErrorCode.NOTHING_SELECTED,
                                            "`" + pattern + "` matches no hosts",
                                            pattern.parts().getFirst().span())
                                    .help(SHOW_GROUPS));
        }
        for (Part part : unknown) {
            Diagnostic name = unknown(part);
            problems.add(selected.isEmpty() ? name.asError() : name);
        }
        return failed ? List.of() : List.copyOf(selected);
    }

    private Set<Host> hosts(HostPattern pattern) {
        Set<Host> selected = new LinkedHashSet<>();
        List<Part> parts = pattern.parts();
        if (parts.stream().noneMatch(part -> part.sign() == Sign.ADD)) {
            selected.addAll(hosts(HostPattern.all().parts().getFirst()));
        }
        for (Sign sign : Sign.values()) {
            for (Part part : parts) {
                if (part.sign() == sign) {
                    List<Host> found = hosts(part);
                    switch (sign) {
                        case ADD -> selected.addAll(found);
                        case ALSO_IN -> selected.retainAll(Set.copyOf(found));
                        case NOT_IN -> found.forEach(selected::remove);
                    }
                }
            }
        }
        return selected;
    }

    private List<Host> hosts(Part part) {
        Optional<Host> host = lookUp(part.text());
        if (host.isPresent() && part.sign() == Sign.ADD && part.positions().isEmpty()) {
            return List.of(host.get());
        }
        Set<Host> found = new LinkedHashSet<>();
        boolean known = switch (part.names()) {
            case Names.Exactly(String name) -> matchName(name, found);
            case Names.Like(String glob) -> {
                GlobPattern matcher = GlobPattern.of(glob);
                yield matchPattern(matcher::matches, found);
            }
            case Names.Matching(String regex) -> matchRegex(regex, part, found);
        };
        if (!known && found.isEmpty() && !part.text().equals(HostGroup.ALL)) {
            unknown.add(part);
        }
        List<Host> all = List.copyOf(found);
        return part.positions()
                .map(positions -> applySubscript(all, positions, part))
                .orElse(all);
    }

    /** Looks up a host by name. A group hides the implicit localhost, and a listed localhost is selected only once. */
    private Optional<Host> lookUp(String name) {
        if (inventory.lists(name) || !Inventory.LOCALHOST_NAMES.contains(name)) {
            return inventory.host(name);
        }
        return inventory.group(name).isPresent()
                ? Optional.empty()
                : inventory.listedLocalhost().or(() -> inventory.host(name));
    }

    private boolean matchName(String name, Set<Host> found) {
        Optional<HostGroup> group = inventory.group(name);
        group.ifPresent(g -> found.addAll(inventory.hostsOf(g)));
        if (group.isEmpty() || name.indexOf('.') >= 0) {
            lookUp(name).ifPresent(found::add);
        }
        return group.isPresent();
    }

    private boolean matchPattern(Predicate<String> names, Set<Host> found) {
        boolean known = false;
        for (HostGroup group : inventory.groups()) {
            if (names.test(group.name())) {
                known = true;
                found.addAll(inventory.hostsOf(group));
            }
        }
        inventory.hosts().stream().filter(host -> names.test(host.name())).forEach(found::add);
        return known;
    }

    private boolean matchRegex(String regex, Part part, Set<Host> found) {
        NameRegex matcher = NameRegex.of(regex);
        try {
            return matchPattern(matcher::matches, found);
        } catch (NameRegex.TooSlow e) {
            failed = true;
            problems.add(Diagnostic.error(
                            InventoryErrorCode.BAD_REGEX, "`" + part.text() + "` takes too long to match", part.span())
                    .help("avoid nested quantifiers, such as `(a+)+`"));
            return true;
        }
    }

    private List<Host> applySubscript(List<Host> hosts, Positions positions, Part part) {
        if (hosts.isEmpty()) {
            return hosts;
        }
        int first = positions.first() < 0 ? hosts.size() + positions.first() : positions.first();
        if (first < 0 || first >= hosts.size()) {
            failed |= positions.one();
            String title = "`"
                    + part.text()
                    + "` has "
                    + hosts.size()
                    + (hosts.size() == 1 ? " host" : " hosts")
                    + ", so there is no index "
                    + positions.first();
            problems.add(
                    positions.one()
                            ? Diagnostic.error(InventoryErrorCode.BAD_POSITION, title, part.span())
                                    .help("indexes start at 0, or at -1 from the end; to match the last character of"
                                            + " a name, write `~"
                                            + part.text()
                                            + "["
                                            + positions.first()
                                            + "]$`")
                            : Diagnostic.warning(InventoryErrorCode.BAD_POSITION, title, part.span()));
            return List.of();
        }
        int last = Math.min(positions.last().orElse(hosts.size() - 1), hosts.size() - 1);
        return positions.one() ? List.of(hosts.get(first)) : hosts.subList(first, last + 1);
    }

    private Diagnostic unknown(Part part) {
        boolean isExact = part.names() instanceof Names.Exactly;
        String title = (isExact ? "unknown host or group `" : "no host or group matches `") + part.text() + "`"
                + (part.sign() == Sign.NOT_IN ? ", so it excludes nothing" : "");
        List<String> questions = isExact
                ? nearMisses(part.text()).stream()
                        .map(name -> "did you mean `" + name + "`?")
                        .toList()
                : List.of();
        if (mayBeEmpty) {
            // Without a position, all plays for the same group share the line.
            return Diagnostic.warning(
                    InventoryErrorCode.UNKNOWN_NAME, questions.isEmpty() ? title : title + "; " + questions.getFirst());
        }
        Diagnostic diagnostic = Diagnostic.warning(InventoryErrorCode.UNKNOWN_NAME, title, part.span());
        for (String question : questions) {
            diagnostic = diagnostic.help(question);
        }
        return isExact && questions.isEmpty() ? withGroups(diagnostic, part.text()) : diagnostic;
    }

    List<HostPattern.Misspelling> misspellings(Sign sign, HostPattern pattern) {
        Set<Host> _ = hosts(pattern);
        List<HostPattern.Misspelling> found = new ArrayList<>();
        for (Part part : unknown) {
            if (part.sign() != sign || !(part.names() instanceof Names.Exactly(String written))) {
                continue;
            }
            List<String> candidates = Stream.concat(inventory.groupNames().stream(), inventory.hostNames().stream())
                    .filter(name -> !isOfSameSeries(written, name))
                    .toList();
            DidYouMean.within(1, written, candidates).ifPresent(meant -> {
                Set<Host> hosts = new LinkedHashSet<>();
                boolean _ = matchName(meant, hosts);
                found.add(new HostPattern.Misspelling(written, meant, List.copyOf(hosts)));
            });
        }
        return found;
    }

    /** {@code db4} is no misspelling of {@code db1}, nor {@code db-d} of {@code db-a}: it may be a lost host that was deleted. */
    private static boolean isOfSameSeries(String name, String other) {
        boolean differsInLastCharacter =
                name.length() == other.length() && name.regionMatches(0, other, 0, name.length() - 1);
        return differsInLastCharacter || !numbersIn(name).equals(numbersIn(other));
    }

    private static List<BigInteger> numbersIn(String name) {
        return NUMBER.matcher(name)
                .results()
                .map(match -> new BigInteger(match.group()))
                .toList();
    }

    private List<String> nearMisses(String name) {
        List<String> known = new ArrayList<>(inventory.groupNames());
        known.addAll(inventory.hostNames());
        return suggestions.closest(name, known).stream()
                .filter(suggestion -> !isNumbered(name, suggestion))
                .toList();
    }

    /**
     * Whether the host name is the given name followed by a number. Such hosts are not suggested as corrections,
     * because a user who writes {@code web} means a group and not {@code web1}.
     */
    private boolean isNumbered(String name, String host) {
        return !inventory.groupNames().contains(host)
                && host.startsWith(name)
                && host.substring(name.length()).matches("[-_]?[0-9]+.*");
    }

    /** Adds help for the case that a playbook and the inventory use different names for a group. */
    private Diagnostic withGroups(Diagnostic diagnostic, String name) {
        List<String> groups = inventory.groupNames().stream()
                .filter(g -> !IMPLICIT_GROUPS.contains(g))
                .toList();
        return groups.isEmpty() || groups.size() > MAX_LISTED_GROUPS || name.contains(":")
                ? diagnostic
                : diagnostic
                        .note("the inventory's groups are " + String.join(", ", groups))
                        .help("to add this name as an alias, create a second inventory with `["
                                + name
                                + ":children]` followed by an existing group, such as `"
                                + groups.getFirst()
                                + "`, and pass it with another `-i`");
    }
}
