package dev.rappel.engine.inventory;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * An inventory while its files are read, one after the other: a later file adds to what the earlier
 * ones said, and its variables win. {@link GroupHierarchyBuilder} makes the inventory from it.
 */
final class InventoryDraft {
    /** More hosts than this are a mistake in a range. */
    static final int MOST_HOSTS = 100_000;

    static final class DraftGroup {
        final String name;
        final @Nullable SourceSpan declared;
        final SequencedSet<String> hosts = new LinkedHashSet<>();
        final SequencedMap<String, SourceSpan> children = new LinkedHashMap<>();
        final SequencedMap<String, InventoryVariable> variables = new LinkedHashMap<>();
        int priority = 1;
        boolean defined;

        DraftGroup(String name, @Nullable SourceSpan declared) {
            this.name = name;
            this.declared = declared;
        }
    }

    static final class DraftHost {
        final String name;
        final SourceSpan declared;
        final SequencedMap<String, InventoryVariable> variables = new LinkedHashMap<>();

        DraftHost(String name, SourceSpan declared) {
            this.name = name;
            this.declared = declared;
        }
    }

    final SequencedMap<String, DraftGroup> groups = new LinkedHashMap<>();
    final SequencedMap<String, DraftHost> hosts = new LinkedHashMap<>();
    final DiagnosticCollector problems;
    final NameSuggestions names = new NameSuggestions();
    final UndefinedGroups undefined = new UndefinedGroups();
    private boolean full;

    /** The number of hosts, groups and variables that the files gave so far. */
    private int said;

    InventoryDraft(DiagnosticCollector problems) {
        this.problems = problems;
        for (String name : List.of(HostGroup.ALL, HostGroup.UNGROUPED)) {
            DraftGroup group = new DraftGroup(name, null);
            group.defined = true;
            groups.put(name, group);
        }
    }

    /** A group that there is. */
    DraftGroup known(String name) {
        return Objects.requireNonNull(groups.get(name), name);
    }

    int said() {
        return said;
    }

    boolean hasGroup(String name) {
        return groups.containsKey(name);
    }

    /** Whether a file defined the group, and not only gave it variables. */
    boolean defines(String name) {
        DraftGroup group = groups.get(name);
        return group != null && group.defined;
    }

    /** The group of that name, which this place defines. */
    DraftGroup group(String name, SourceSpan place) {
        DraftGroup group = mentioned(name, place);
        group.defined = true;
        return group;
    }

    /** The group of that name, made if there is none yet, which this place does not define. */
    DraftGroup mentioned(String name, SourceSpan place) {
        said++;
        DraftGroup group = groups.get(name);
        if (group == null) {
            group = new DraftGroup(name, place);
            groups.put(name, group);
            if (name.isEmpty()
                    || name.startsWith("!")
                    || name.startsWith("&")
                    || name.startsWith("~")
                    || name.chars().anyMatch(c -> ",:*?[]\"' \t".indexOf(c) >= 0)) {
                problems.add(
                        Diagnostic.error(
                                        InventoryErrorCode.BAD_GROUP_NAME,
                                        "`" + name + "` cannot be the name of a group",
                                        place)
                                .note(
                                        "in a host pattern these characters have a meaning of"
                                                + " their own")
                                .help("use letters, digits, `_`, `-` and `.`"));
            }
        }
        return group;
    }

    void child(DraftGroup parent, String child, SourceSpan place) {
        if (child.equals(HostGroup.ALL)) {
            problems.add(
                    Diagnostic.error(
                                    InventoryErrorCode.GROUP_CIRCLE,
                                    "`all` holds every group and cannot be in `"
                                            + parent.name
                                            + "`",
                                    place)
                            .help("remove it here"));
        } else if (child.equals(parent.name)) {
            problems.add(
                    Diagnostic.error(
                                    InventoryErrorCode.GROUP_CIRCLE,
                                    "group `" + child + "` is its own child",
                                    place)
                            .help("remove it here"));
        } else {
            parent.children.putIfAbsent(child, place);
        }
    }

    /** The names that one entry of an inventory stands for, checked; what is wrong is reported. */
    List<DraftHost> hosts(String written, TextPositions places, DraftGroup group) {
        said++;
        HostNameAndPort split = HostNameAndPort.split(written);
        SourceSpan all = places.at(0, written.length());
        List<String> names =
                switch (HostRange.expand(split.name(), MOST_HOSTS)) {
                    case HostRange.Names found -> found.names();
                    case HostRange.Wrong wrong -> {
                        Diagnostic bad =
                                Diagnostic.error(
                                        wrong.code(),
                                        wrong.title(),
                                        places.at(
                                                split.from() + wrong.from(),
                                                split.from() + wrong.to()));
                        problems.add(wrong.help().isEmpty() ? bad : bad.help(wrong.help()));
                        yield List.of();
                    }
                };
        if (names.isEmpty()) {
            return List.of();
        }
        Optional<String> objection = HostNameAndPort.objection(names.getFirst());
        if (objection.isPresent()) {
            problems.add(badName(split.name(), objection.get(), all));
            return List.of();
        }
        Optional<InventoryVariable> port = port(split, places, written);
        List<DraftHost> found = new ArrayList<>(names.size());
        for (String name : names) {
            DraftHost host = hosts.get(name);
            if (host == null) {
                if (hosts.size() >= MOST_HOSTS) {
                    tooMany(all);
                    return found;
                }
                DraftHost made = new DraftHost(name, all);
                port.ifPresent(variable -> made.variables.put(variable.name(), variable));
                hosts.put(name, made);
                host = made;
            } else if (port.isPresent()) {
                portIgnored(host, port.get());
            }
            group.hosts.add(name);
            found.add(host);
        }
        return found;
    }

    private void tooMany(SourceSpan place) {
        if (!full) {
            full = true;
            problems.add(
                    Diagnostic.error(
                            InventoryErrorCode.TOO_LARGE,
                            "an inventory of more than " + MOST_HOSTS + " hosts",
                            place));
        }
    }

    private static Diagnostic badName(String name, String objection, SourceSpan place) {
        Diagnostic bad =
                Diagnostic.error(
                                InventoryErrorCode.BAD_HOST_NAME,
                                "`" + name + "` cannot be the name of a host",
                                place)
                        .note(objection);
        if (name.equals("---")) {
            return bad.help("this looks like YAML: give the file a name that ends with `.yml`");
        }
        if (name.contains("=") && !name.startsWith("-")) {
            return bad.help(
                    "a variable of a group stands under `[group:vars]`; on a host's line the"
                            + " host's name comes first");
        }
        if (name.contains("@")) {
            return bad.help("write the user as a variable: `ansible_user=name`");
        }
        if (name.endsWith(":")) {
            return bad.help("write the port behind the `:`, or leave it out");
        }
        return bad;
    }

    private Optional<InventoryVariable> port(
            HostNameAndPort split, TextPositions places, String written) {
        if (split.port().isEmpty()) {
            return Optional.empty();
        }
        SourceSpan place = places.at(written.length() - split.port().length(), written.length());
        if (split.portNumber().isEmpty()) {
            problems.add(
                    Diagnostic.error(
                                    InventoryErrorCode.BAD_PORT,
                                    "`" + split.port() + "` is not a port",
                                    place)
                            .help("a port is a number from 1 to 65535"));
            return Optional.empty();
        }
        Value number = new Value.Whole(split.portNumber().getAsInt());
        return Optional.of(new InventoryVariable("ansible_port", number, place));
    }

    private void portIgnored(DraftHost host, InventoryVariable port) {
        InventoryVariable known = host.variables.get(port.name());
        if (known != null && known.value().equals(port.value())) {
            return;
        }
        problems.add(
                Diagnostic.warning(
                                InventoryErrorCode.PORT_IGNORED,
                                "this port of `" + host.name + "` is not used",
                                port.span())
                        .related(host.declared, "declared here first")
                        .note(
                                "a port after the name is read only where the host is named for"
                                        + " the first time")
                        .help("write `ansible_port=" + written(port.value()) + "`"));
    }

    private static String written(Value value) {
        return value instanceof Value.Scalar scalar ? scalar.written() : value.toString();
    }

    void set(DraftGroup group, InventoryVariable variable) {
        if (variable.name().equals("ansible_group_priority")) {
            priority(group, variable);
        } else {
            group.variables.put(variable.name(), variable);
        }
    }

    void set(DraftHost host, InventoryVariable variable) {
        host.variables.put(variable.name(), variable);
    }

    private void priority(DraftGroup group, InventoryVariable variable) {
        String written = variable.value() instanceof Value.Scalar s ? s.written().strip() : "";
        try {
            group.priority = Integer.parseInt(written);
        } catch (NumberFormatException e) {
            problems.add(
                    Diagnostic.error(
                                    InventoryErrorCode.BAD_PRIORITY,
                                    "the priority of group `" + group.name + "` is not a number",
                                    variable.span())
                            .help(
                                    "write a whole number; the higher one wins, and 1 is the default"));
        }
    }
}
