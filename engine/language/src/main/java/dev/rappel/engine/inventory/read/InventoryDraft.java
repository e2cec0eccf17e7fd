package dev.rappel.engine.inventory.read;

import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.HostNameAndPort;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.NameSuggestions;
import dev.rappel.engine.inventory.TextPositions;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * A mutable inventory that is built up file by file. Later files add to earlier ones and override their variables.
 * {@link GroupHierarchyBuilder} builds the final hierarchy from the draft.
 */
final class InventoryDraft {
    /** The maximum number of hosts. A larger inventory is assumed to contain a mistyped range. */
    static final int MAX_HOSTS = 100_000;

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
    private boolean limitReported;

    /** The number of host and group entries read so far. */
    private int entryCount;

    InventoryDraft(DiagnosticCollector problems) {
        this.problems = problems;
        for (String name : List.of(HostGroup.ALL, HostGroup.UNGROUPED)) {
            DraftGroup group = new DraftGroup(name, null);
            group.defined = true;
            groups.put(name, group);
        }
    }

    /** Returns a group that is known to exist. */
    DraftGroup known(String name) {
        return Objects.requireNonNull(groups.get(name), name);
    }

    int entryCount() {
        return entryCount;
    }

    boolean hasGroup(String name) {
        return groups.containsKey(name);
    }

    /** Whether a file defined the group, as opposed to only setting variables on it. */
    boolean defines(String name) {
        DraftGroup group = groups.get(name);
        return group != null && group.defined;
    }

    /** Returns the named group, creating it if necessary, and marks it as defined. */
    DraftGroup group(String name, SourceSpan span) {
        DraftGroup group = mentioned(name, span);
        group.defined = true;
        return group;
    }

    /** Returns the named group, creating it if necessary, without marking it as defined. */
    DraftGroup mentioned(String name, SourceSpan span) {
        entryCount++;
        DraftGroup group = groups.get(name);
        if (group == null) {
            group = new DraftGroup(name, span);
            groups.put(name, group);
            if (name.isEmpty()
                    || name.startsWith("!")
                    || name.startsWith("&")
                    || name.startsWith("~")
                    || name.chars().anyMatch(c -> ",:*?[]\"' \t".indexOf(c) >= 0)) {
                problems.add(Diagnostic.error(
                                InventoryErrorCode.BAD_GROUP_NAME, "`" + name + "` is not a valid group name", span)
                        .note("it contains characters that are special in host patterns")
                        .help("use letters, digits, `_`, `-` and `.`"));
            }
        }
        return group;
    }

    void child(DraftGroup parent, String child, SourceSpan span) {
        if (child.equals(HostGroup.ALL)) {
            problems.add(Diagnostic.error(
                            InventoryErrorCode.GROUP_CYCLE,
                            "`all` contains every group and cannot be a child of `" + parent.name + "`",
                            span)
                    .help("remove it here"));
        } else if (child.equals(parent.name)) {
            problems.add(
                    Diagnostic.error(InventoryErrorCode.GROUP_CYCLE, "group `" + child + "` is its own child", span)
                            .help("remove it here"));
        } else {
            parent.children.putIfAbsent(child, span);
        }
    }

    /**
     * Expands and validates one host entry, and adds its hosts to the group. Errors are reported.
     */
    List<DraftHost> hosts(String written, TextPositions positions, DraftGroup group) {
        entryCount++;
        if (limitReported) {
            return List.of();
        }
        HostNameAndPort split = HostNameAndPort.split(written);
        SourceSpan all = positions.at(0, written.length());
        List<String> names = switch (HostRange.expand(split.name(), MAX_HOSTS)) {
            case HostRange.Names found -> found.names();
            case HostRange.Invalid invalid -> {
                Diagnostic bad = Diagnostic.error(
                        invalid.code(),
                        invalid.title(),
                        positions.at(split.from() + invalid.from(), split.from() + invalid.to()));
                problems.add(invalid.help().isEmpty() ? bad : bad.help(invalid.help()));
                yield List.of();
            }
        };
        if (names.isEmpty()) {
            return List.of();
        }
        Optional<String> reason = HostNameAndPort.validationError(names.getFirst());
        if (reason.isPresent()) {
            problems.add(badName(split.name(), reason.get(), all));
            return List.of();
        }
        Optional<InventoryVariable> port = port(split, positions, written);
        List<DraftHost> found = new ArrayList<>(names.size());
        for (String name : names) {
            DraftHost host = hosts.get(name);
            if (host == null) {
                if (hosts.size() >= MAX_HOSTS) {
                    tooMany(all);
                    return Collections.unmodifiableList(found);
                }
                DraftHost created = new DraftHost(name, all);
                port.ifPresent(variable -> created.variables.put(variable.name(), variable));
                hosts.put(name, created);
                host = created;
            } else if (port.isPresent()) {
                portIgnored(host, port.get());
            }
            group.hosts.add(name);
            found.add(host);
        }
        return Collections.unmodifiableList(found);
    }

    private void tooMany(SourceSpan span) {
        if (!limitReported) {
            limitReported = true;
            problems.add(Diagnostic.error(
                    InventoryErrorCode.TOO_LARGE, "the inventory has more than " + MAX_HOSTS + " hosts", span));
        }
    }

    private static Diagnostic badName(String name, String reason, SourceSpan span) {
        Diagnostic bad = Diagnostic.error(
                        InventoryErrorCode.BAD_HOST_NAME, "`" + name + "` is not a valid host name", span)
                .note(reason);
        if (name.equals("---")) {
            return bad.help("this looks like YAML: give the file a `.yml` extension");
        }
        if (name.contains("=") && !name.startsWith("-")) {
            return bad.help("group variables belong under `[group:vars]`; a host line starts with the host name");
        }
        if (name.contains("@")) {
            return bad.help("set the user with a variable: `ansible_user=name`");
        }
        if (name.endsWith(":")) {
            return bad.help("add a port after the `:`, or remove the colon");
        }
        return bad;
    }

    private Optional<InventoryVariable> port(HostNameAndPort split, TextPositions positions, String written) {
        if (split.port().isEmpty()) {
            return Optional.empty();
        }
        SourceSpan span = positions.at(written.length() - split.port().length(), written.length());
        if (split.portNumber().isEmpty()) {
            problems.add(Diagnostic.error(InventoryErrorCode.BAD_PORT, "`" + split.port() + "` is not a port", span)
                    .help("a port is a number from 1 to 65535"));
            return Optional.empty();
        }
        Value number = new Value.Int(split.portNumber().getAsInt());
        return Optional.of(new InventoryVariable("ansible_port", number, span));
    }

    private void portIgnored(DraftHost host, InventoryVariable port) {
        InventoryVariable known = host.variables.get(port.name());
        if (known != null && known.value().equals(port.value())) {
            return;
        }
        problems.add(Diagnostic.warning(
                        InventoryErrorCode.PORT_IGNORED, "this port of `" + host.name + "` is ignored", port.span())
                .related(host.declared, "first declared here")
                .note("a port after the name is only read where the host is first declared")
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
        String written =
                variable.value() instanceof Value.Scalar s ? s.written().strip() : "";
        try {
            group.priority = Integer.parseInt(written);
        } catch (NumberFormatException e) {
            problems.add(Diagnostic.error(
                            InventoryErrorCode.BAD_PRIORITY,
                            "the priority of group `" + group.name + "` is not a number",
                            variable.span())
                    .help("use an integer; the higher priority wins, and the default is 1"));
        }
    }

    /** @param varsDirectories where to read {@code group_vars/} and {@code host_vars/} */
    Inventory build(List<Path> varsDirectories) {
        Inventory.Members members = GroupHierarchyBuilder.of(this);
        Map<String, VariableLayers.Layer> groupVars = new LinkedHashMap<>();
        groups.values()
                .forEach(g -> put(groupVars, new VariableOrigin(VariableOrigin.Kind.GROUP, g.name), g.variables));
        Map<String, VariableLayers.Layer> hostVars = new LinkedHashMap<>();
        hosts.values().forEach(h -> put(hostVars, new VariableOrigin(VariableOrigin.Kind.HOST, h.name), h.variables));
        return Inventory.of(members, groupVars, hostVars, varsDirectories, problems);
    }

    private static void put(
            Map<String, VariableLayers.Layer> layers,
            VariableOrigin origin,
            SequencedMap<String, InventoryVariable> variables) {
        if (!variables.isEmpty()) {
            layers.put(origin.of(), new VariableLayers.Layer(origin, variables));
        }
    }
}
