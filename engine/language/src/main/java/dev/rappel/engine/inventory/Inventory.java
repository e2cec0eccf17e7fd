package dev.rappel.engine.inventory;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All hosts and groups with their variables. Immutable.
 *
 * <p>Variables follow Ansible's precedence, from lowest to highest: inventory variables of the
 * group {@code all}; those of the other groups by depth, priority and name; {@code group_vars} of
 * {@code all}; {@code group_vars} of the other groups; inventory variables of the host; {@code
 * host_vars}; built-in variables. At each level, files next to the playbook override files next to
 * the inventory. Any {@code group_vars} file therefore overrides any group variable in the
 * inventory itself, regardless of priority.
 */
public final class Inventory {
    /** The names that refer to the control machine even if no inventory lists them. */
    public static final List<String> LOCALHOST_NAMES = List.of("localhost", "127.0.0.1", "::1");

    private static final SourceSpan IMPLICIT_LOCALHOST = new SourceText("implicit localhost", "localhost").all();

    /**
     * The groups and hosts without their variables.
     *
     * @param shared in one cluster's inventory, the hosts that belong to no cluster; they are not in {@code all}
     */
    public record Members(
            SequencedMap<String, HostGroup> groups, SequencedMap<String, Host> hosts, Map<String, Host> shared) {
        public Members {
            groups = Collections.unmodifiableSequencedMap(groups);
            hosts = Collections.unmodifiableSequencedMap(hosts);
        }

        @Nullable
        Host host(String name) {
            return hosts.getOrDefault(name, shared.get(name));
        }
    }

    private final Members members;
    private final List<VariableLayers.Layer> defaults;
    private final Map<String, VariableLayers.Layer> groupVars;
    private final Map<String, VariableLayers.Layer> hostVars;
    private final List<GroupAndHostVarsReader.Found> inventoryVars;
    private final List<GroupAndHostVarsReader.Found> playbookVars;
    private final boolean hasUndecryptedFiles;

    /**
     * The cached value of the {@code groups} variable. It is computed lazily, and every host's connection variables
     * may refer to it.
     */
    private volatile Value.@Nullable MapValue groupsValue;

    private volatile @Nullable Map<String, List<String>> namesByAddress;

    Inventory(
            Members members,
            List<VariableLayers.Layer> defaults,
            Map<String, VariableLayers.Layer> groupVars,
            Map<String, VariableLayers.Layer> hostVars,
            List<GroupAndHostVarsReader.Found> inventoryVars,
            List<GroupAndHostVarsReader.Found> playbookVars) {
        this.members = members;
        this.defaults = List.copyOf(defaults);
        this.groupVars = groupVars;
        this.hostVars = hostVars;
        this.inventoryVars = List.copyOf(inventoryVars);
        this.playbookVars = List.copyOf(playbookVars);
        this.hasUndecryptedFiles = Stream.concat(inventoryVars.stream(), playbookVars.stream())
                .anyMatch(GroupAndHostVarsReader.Found::hasUndecryptedFiles);
    }

    /**
     * Creates an inventory from the variables that its sources define for each group and host.
     *
     * @param directories where to read {@code group_vars/} and {@code host_vars/}
     */
    public static Inventory of(
            Members members,
            Map<String, VariableLayers.Layer> groupVars,
            Map<String, VariableLayers.Layer> hostVars,
            List<Path> directories,
            DiagnosticCollector problems) {
        List<GroupAndHostVarsReader.Found> files = new ArrayList<>();
        directories.forEach(
                directory -> files.add(new GroupAndHostVarsReader(directory).read(members, files, problems)));
        return new Inventory(members, List.of(), groupVars, hostVars, files, List.of());
    }

    /**
     * Returns this inventory plus {@code group_vars/} and {@code host_vars/} from a playbook's
     * directory, which override those next to the inventory.
     */
    public Inventory withPlaybookVars(Path directory, DiagnosticCollector problems) {
        GroupAndHostVarsReader.Found files =
                new GroupAndHostVarsReader(directory).read(members, inventoryVars, problems);
        return new Inventory(members, defaults, groupVars, hostVars, inventoryVars, List.of(files));
    }

    /** Returns this inventory with the {@code group_vars/} of the groups that it has gained since they were read. */
    public Inventory withVarsOfNewGroups(DiagnosticCollector problems) {
        UnaryOperator<List<GroupAndHostVarsReader.Found>> extended = all -> all.stream()
                .map(files -> files.withGroups(members.groups().keySet(), problems))
                .toList();
        return new Inventory(
                members, defaults, groupVars, hostVars, extended.apply(inventoryVars), extended.apply(playbookVars));
    }

    /** Returns this inventory with variables for all hosts that override only earlier defaults. */
    public Inventory withDefaults(List<InventoryVariable> variables) {
        VariableOrigin origin = new VariableOrigin(VariableOrigin.Kind.COMMAND_LINE, "");
        return variables.isEmpty()
                ? this
                : new Inventory(
                        members,
                        Stream.concat(defaults.stream(), Stream.of(VariableLayers.Layer.of(origin, variables)))
                                .toList(),
                        groupVars,
                        hostVars,
                        inventoryVars,
                        playbookVars);
    }

    /** Returns this inventory with more variables on the entries of some hosts. */
    public Inventory withHostVars(Map<String, List<InventoryVariable>> variables) {
        Map<String, VariableLayers.Layer> merged = new LinkedHashMap<>(hostVars);
        variables.forEach((host, added) -> {
            List<InventoryVariable> all = new ArrayList<>();
            Optional.ofNullable(hostVars.get(host))
                    .ifPresent(own -> all.addAll(own.variables().values()));
            all.addAll(added);
            merged.put(host, VariableLayers.Layer.of(new VariableOrigin(VariableOrigin.Kind.HOST, host), all));
        });
        return new Inventory(members, defaults, groupVars, merged, inventoryVars, playbookVars);
    }

    /** Returns an inventory of other members, with the same variables. */
    public Inventory withMembers(Members others) {
        return new Inventory(others, defaults, groupVars, hostVars, inventoryVars, playbookVars);
    }

    /** Returns the hosts that one cluster of a {@code Fleet} can use without containing them. */
    public Collection<Host> sharedHosts() {
        return members.shared().values();
    }

    /** Returns all hosts in declaration order. */
    public Collection<Host> hosts() {
        return members.hosts().values();
    }

    /** Returns {@code all} and {@code ungrouped}, then the other groups in declaration order. */
    public Collection<HostGroup> groups() {
        return members.groups().values();
    }

    /**
     * Looks up a host. The names of localhost are always found, as in Ansible. One that is not listed is another name of
     * the listed localhost, or else the implicit localhost, which is in no group and has a local connection.
     */
    public Optional<Host> host(String name) {
        Host listed = members.host(name);
        if (listed != null || !LOCALHOST_NAMES.contains(name)) {
            return Optional.ofNullable(listed);
        }
        return Optional.of(listedLocalhost()
                .map(other -> new Host(name, other.declared(), other.groups()))
                .orElseGet(() -> new Host(name, IMPLICIT_LOCALHOST, List.of())));
    }

    /** Returns the names of the hosts that have this name, or this address as their {@code ansible_host}. */
    public List<String> hostsCalled(String nameOrAddress) {
        Map<String, List<String>> known = namesByAddress;
        if (known == null) {
            known = new HashMap<>();
            for (Host host : hosts()) {
                if (vars(host).value("ansible_host").orElse(null) instanceof Value.Text(String address)) {
                    known.computeIfAbsent(address, _ -> new ArrayList<>()).add(host.name());
                }
            }
            namesByAddress = known;
        }
        return Stream.concat(
                        Stream.of(nameOrAddress).filter(this::lists),
                        known.getOrDefault(nameOrAddress, List.of()).stream())
                .toList();
    }

    /** Whether a variable file was skipped for lack of a vault password. */
    public boolean hasUndecryptedFiles() {
        return hasUndecryptedFiles;
    }

    /** Whether any host has this variable. */
    public boolean defines(String variable) {
        return Stream.concat(hosts().stream(), sharedHosts().stream())
                .anyMatch(host -> vars(host).find(variable).isPresent());
    }

    /** Whether an inventory source lists a host of this name. */
    public boolean lists(String name) {
        return members.host(name) != null;
    }

    public Optional<Host> listedLocalhost() {
        return Stream.concat(
                        hosts().stream(),
                        LOCALHOST_NAMES.stream().map(members.shared()::get).filter(Objects::nonNull))
                .filter(host -> LOCALHOST_NAMES.contains(host.name()))
                .findFirst();
    }

    public Optional<HostGroup> group(String name) {
        return Optional.ofNullable(members.groups().get(name));
    }

    public Set<String> hostNames() {
        return members.hosts().keySet();
    }

    public Set<String> groupNames() {
        return members.groups().keySet();
    }

    /** Returns the hosts of a group and its descendants, breadth first. */
    public List<Host> hostsOf(HostGroup group) {
        SequencedSet<String> names = new LinkedHashSet<>();
        Set<String> seen = new LinkedHashSet<>();
        Deque<String> todo = new ArrayDeque<>(List.of(group.name()));
        while (!todo.isEmpty()) {
            String next = todo.remove();
            if (seen.add(next)) {
                HostGroup member = members.groups().get(next);
                if (member != null) {
                    names.addAll(member.hosts());
                    todo.addAll(member.children());
                }
            }
        }
        return names.stream().map(name -> host(name).orElseThrow()).toList();
    }

    /** The variables of a host. */
    public VariableLayers vars(Host named) {
        boolean unlistedLocalhost = !lists(named.name()) && LOCALHOST_NAMES.contains(named.name());
        Host host = unlistedLocalhost ? listedLocalhost().orElse(named) : named;
        List<VariableLayers.Layer> layers = new ArrayList<>(defaults);
        add(layers, groupVars, HostGroup.ALL);
        host.groups().forEach(group -> add(layers, groupVars, group));
        inventoryVars.forEach(files -> files.addGroup(layers, HostGroup.ALL));
        playbookVars.forEach(files -> files.addGroup(layers, HostGroup.ALL));
        inventoryVars.forEach(files -> host.groups().forEach(group -> files.addGroup(layers, group)));
        playbookVars.forEach(files -> host.groups().forEach(group -> files.addGroup(layers, group)));
        add(layers, hostVars, host.name());
        if (unlistedLocalhost && !lists(host.name())) {
            layers.add(VariableLayers.Layer.of(
                    new VariableOrigin(VariableOrigin.Kind.HOST, host.name()),
                    List.of(new InventoryVariable("ansible_connection", new Value.Text("local"), IMPLICIT_LOCALHOST))));
        }
        inventoryVars.forEach(files -> files.addHost(layers, host.name()));
        playbookVars.forEach(files -> files.addHost(layers, host.name()));
        layers.add(builtIn(host));
        return VariableLayers.of(layers);
    }

    /** Whether a group has variables. For one that the inventory lacks, whether it has an entry in {@code group_vars}. */
    public boolean hasGroupVariables(String name) {
        return group(name)
                .map(this::vars)
                .map(vars -> !vars.all().isEmpty() || !vars.undecryptedFiles().isEmpty())
                .orElseGet(() -> Stream.concat(inventoryVars.stream(), playbookVars.stream())
                        .anyMatch(files -> files.hasGroupEntry(name)));
    }

    /** Returns the variables defined directly on a group. */
    public VariableLayers vars(HostGroup group) {
        List<VariableLayers.Layer> layers = new ArrayList<>();
        add(layers, groupVars, group.name());
        inventoryVars.forEach(files -> files.addGroup(layers, group.name()));
        playbookVars.forEach(files -> files.addGroup(layers, group.name()));
        return VariableLayers.of(layers);
    }

    private static void add(List<VariableLayers.Layer> layers, Map<String, VariableLayers.Layer> known, String name) {
        VariableLayers.Layer layer = known.get(name);
        if (layer != null) {
            layers.add(layer);
        }
    }

    private static VariableLayers.Layer builtIn(Host host) {
        SourceSpan span = host.declared();
        boolean address = HostNameAndPort.isIpv4(host.name()) || HostNameAndPort.isIpv6(host.name());
        int dot = host.name().indexOf('.');
        String shortName = address || dot < 0 ? host.name() : host.name().substring(0, dot);
        List<Value> groups =
                host.groups().stream().sorted().<Value>map(Value.Text::new).toList();
        return VariableLayers.Layer.of(
                new VariableOrigin(VariableOrigin.Kind.BUILT_IN, ""),
                List.of(
                        new InventoryVariable("inventory_hostname", new Value.Text(host.name()), span),
                        new InventoryVariable("inventory_hostname_short", new Value.Text(shortName), span),
                        new InventoryVariable("group_names", new Value.ListValue(groups), span)));
    }

    /** Returns the built-in variable {@code groups}, which maps each group to its host names. */
    public Value.MapValue groupsValue() {
        Value.MapValue known = groupsValue;
        if (known != null) {
            return known;
        }
        SequencedMap<String, Value> groups = new LinkedHashMap<>();
        for (HostGroup group : groups()) {
            List<Value> names = hostsOf(group).stream()
                    .<Value>map(h -> new Value.Text(h.name()))
                    .toList();
            groups.put(group.name(), new Value.ListValue(names));
        }
        Value.MapValue computed = new Value.MapValue(groups);
        groupsValue = computed;
        return computed;
    }
}
