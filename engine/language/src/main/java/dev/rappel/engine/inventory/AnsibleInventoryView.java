package dev.rappel.engine.inventory;

import dev.rappel.engine.text.syntax.PythonJson;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.PythonPrinter;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Formats an inventory exactly as {@code ansible-inventory} does, except that secrets are masked.
 */
public record AnsibleInventoryView(Inventory inventory) {
    /**
     * The limit on the length of the graph output. A group is repeated under each of its parents, so the output can
     * grow exponentially.
     */
    private static final int MAX_LINES = 1_000_000;

    /** Returns the output of {@code --list}: the groups and the variables of the given hosts, as JSON. */
    public String list(Collection<Host> hosts) {
        Set<String> shown = new LinkedHashSet<>();
        hosts.forEach(host -> shown.add(host.name()));
        SequencedMap<String, Value> all = new LinkedHashMap<>();
        HostGroup top = inventory.group(HostGroup.ALL).orElseThrow();
        group(top, shown, new HashSet<>(), all);
        SequencedMap<String, Value> vars = new LinkedHashMap<>();
        for (Host host : hosts) {
            Value.MapValue own = vars(inventory.vars(host).values());
            if (!own.fields().isEmpty()) {
                vars.put(host.name(), own);
            }
        }
        SequencedMap<String, Value> meta = new LinkedHashMap<>();
        meta.put("hostvars", new Value.MapValue(vars));
        meta.put("profile", new Value.Text("inventory_legacy"));
        all.put("_meta", new Value.MapValue(meta));
        return json(new Value.MapValue(all));
    }

    private void group(HostGroup group, Set<String> shown, Set<String> seen, SequencedMap<String, Value> all) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        if (!group.name().equals(HostGroup.ALL)) {
            put(fields, "hosts", group.hosts().stream().filter(shown::contains).toList());
        }
        put(fields, "children", group.children());
        if (!fields.isEmpty()) {
            all.put(group.name(), new Value.MapValue(fields));
        }
        for (String child : group.children()) {
            Optional<HostGroup> childGroup = inventory.group(child);
            if (childGroup.isPresent() && seen.add(child)) {
                group(childGroup.get(), shown, seen, all);
            }
        }
    }

    private static void put(SequencedMap<String, Value> fields, String name, List<String> names) {
        if (!names.isEmpty()) {
            fields.put(
                    name,
                    new Value.ListValue(
                            names.stream().<Value>map(Value.Text::new).toList()));
        }
    }

    /** Returns the output of {@code --host}: the variables of one host, as JSON. */
    public String host(Host host) {
        return json(vars(inventory.vars(host).values()));
    }

    private static Value.MapValue vars(SequencedMap<String, Value> values) {
        SequencedMap<String, Value> own = new LinkedHashMap<>(values);
        own.keySet().removeAll(VariableNameCheck.BUILT_IN);
        own.replaceAll(NamedSecrets::conceal);
        return new Value.MapValue(own);
    }

    private static String json(Value value) {
        return PythonPrinter.json(value, new PythonJson(Optional.of("    "), ",", ": ", false), true);
    }

    /**
     * Returns the output of {@code --graph}: the tree of groups and hosts under a group.
     *
     * @param vars whether to include variables
     */
    public List<String> graph(HostGroup from, boolean vars) {
        List<String> lines = new ArrayList<>();
        graph(from, 0, vars, lines);
        return lines;
    }

    private void graph(HostGroup group, int depth, boolean vars, List<String> lines) {
        if (lines.size() >= MAX_LINES) {
            return;
        }
        lines.add(line("@" + group.name() + ":", depth));
        for (String child : group.children()) {
            inventory.group(child).ifPresent(childGroup -> graph(childGroup, depth + 1, vars, lines));
        }
        if (!group.name().equals(HostGroup.ALL)) {
            for (String name : group.hosts()) {
                lines.add(line(name, depth + 1));
                if (vars) {
                    inventory.host(name).ifPresent(h -> vars(inventory.vars(h).values(), depth + 2, lines));
                }
            }
        }
        if (vars) {
            SequencedMap<String, Value> own = inventory.vars(group).values();
            if (group.priority() != 1) {
                own.put("ansible_group_priority", new Value.Int(group.priority()));
            }
            vars(own, depth + 1, lines);
        }
    }

    private static void vars(SequencedMap<String, Value> values, int depth, List<String> lines) {
        vars(values).fields().entrySet().stream()
                .sorted(Map.Entry.comparingByKey(PythonPrinter.BY_CODE_POINTS))
                .forEach(variable -> lines.add(
                        line("{" + variable.getKey() + " = " + PythonPrinter.str(variable.getValue()) + "}", depth)));
    }

    private static String line(String name, int depth) {
        return depth == 0 ? name : "  |".repeat(depth) + "--" + name;
    }
}
