package dev.rappel.cli.rehearse;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.StringNode;

/**
 * An inventory that can leave the machine: all hosts and groups, without connection settings and secrets. Performs no
 * I/O.
 */
final class PortableInventory {
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)pass(word|wd|phrase)|(^|_)pass$|secret|(?<!cluster_)token|api_?key|credential");

    /** The {@code ansible_} variables that say how tasks run rather than where. */
    private static final Set<String> PRIVILEGE_VARIABLES = Set.of("ansible_become", "ansible_become_user");

    private final Inventory inventory;
    private final Set<String> declaredSecrets;
    private final Map<String, SequencedMap<String, VariableLayers.Definition>> effective = new HashMap<>();

    /** @param declaredSecrets the variables that plays or guards declare as secrets */
    PortableInventory(Inventory inventory, Set<String> declaredSecrets) {
        this.inventory = inventory;
        this.declaredSecrets = Set.copyOf(declaredSecrets);
        for (Host host : inventory.hosts()) {
            SequencedMap<String, VariableLayers.Definition> all =
                    inventory.vars(host).all();
            all.values()
                    .removeIf(definition -> definition.origin().kind() == VariableOrigin.Kind.BUILT_IN
                            || isConnectionVariable(definition.variable().name()));
            effective.put(host.name(), all);
        }
    }

    private static boolean isConnectionVariable(String name) {
        return name.startsWith("ansible_") && !PRIVILEGE_VARIABLES.contains(name);
    }

    /** Returns the secret variables that {@link #yaml} omits, by host. */
    Map<String, List<InventoryVariable>> secrets() {
        Map<String, List<InventoryVariable>> secrets = new HashMap<>();
        effective.forEach((host, variables) -> secrets.put(
                host,
                variables.values().stream()
                        .map(VariableLayers.Definition::variable)
                        .filter(this::isSecret)
                        .toList()));
        return secrets;
    }

    /** Returns a host's variables that are plain scalars, and its login user, on whom the privileges of tasks depend. */
    Map<String, Object> scalars(Host host) {
        Map<String, Object> scalars = new LinkedHashMap<>();
        if (inventory.vars(host).value("ansible_user").orElse(null) instanceof Value.Text(String user)
                && !user.contains("{")) {
            scalars.put("ansible_user", user);
        }
        variablesOf(host).forEach((name, definition) -> {
            if (!isSecret(definition.variable()) && definition.variable().value() instanceof Value.Scalar scalar) {
                scalars.put(name, plain(scalar));
            }
        });
        return scalars;
    }

    private static Object plain(Value.Scalar scalar) {
        if (scalar instanceof Value.Bool bool) {
            return bool.truth();
        }
        return scalar instanceof Value.Int integer ? integer.number() : scalar.written();
    }

    /**
     * Returns the inventory as one file. A variable stays on its group where possible, so that {@code group_vars} next
     * to a playbook still override it.
     */
    String yaml() {
        Map<String, Set<String>> onGroup = new HashMap<>();
        StringBuilder groups = new StringBuilder();
        for (HostGroup group : inventory.groups()) {
            List<InventoryVariable> variables = inventory.vars(group).all().values().stream()
                    .map(VariableLayers.Definition::variable)
                    .filter(variable -> isInEffect(variable, group))
                    .toList();
            onGroup.put(
                    group.name(),
                    variables.stream().map(InventoryVariable::name).collect(Collectors.toSet()));
            groups.append("%s:\n  vars: %s\n".formatted(quoted(group.name()), mapping(variables)));
            if (group.name().equals(HostGroup.ALL)) {
                continue;
            }
            groups.append("  hosts: %s\n  children: %s\n".formatted(names(group.hosts()), names(group.children())));
        }
        // `all` comes first, so its hosts keep their order.
        StringBuilder hosts = new StringBuilder("  hosts:\n");
        for (Host host : inventory.hostsOf(inventory.group(HostGroup.ALL).orElseThrow())) {
            hosts.append("    %s: %s\n".formatted(quoted(host.name()), mapping(hostVariables(host, onGroup))));
        }
        return groups.insert(groups.indexOf("\n") + 1, hosts).toString();
    }

    private List<InventoryVariable> hostVariables(Host host, Map<String, Set<String>> onGroup) {
        List<InventoryVariable> variables = new ArrayList<>();
        for (VariableLayers.Definition definition : variablesOf(host).values()) {
            if (isOfHost(definition)
                    || !onGroup.getOrDefault(definition.origin().of(), Set.of())
                            .contains(definition.variable().name())) {
                variables.add(definition.variable());
            }
        }
        return variables;
    }

    /** Whether only a host's own variables override this variable of a group. */
    private boolean isInEffect(InventoryVariable variable, HostGroup group) {
        return !isConnectionVariable(variable.name())
                && inventory.hostsOf(group).stream()
                        .map(host -> variablesOf(host).get(variable.name()))
                        .allMatch(found -> found != null
                                && (isOfHost(found) || found.origin().of().equals(group.name())));
    }

    private SequencedMap<String, VariableLayers.Definition> variablesOf(Host host) {
        return Objects.requireNonNull(effective.get(host.name()));
    }

    private static boolean isOfHost(VariableLayers.Definition definition) {
        VariableOrigin.Kind kind = definition.origin().kind();
        return kind == VariableOrigin.Kind.HOST || kind == VariableOrigin.Kind.HOST_FILE;
    }

    private boolean isSecret(InventoryVariable variable) {
        return declaredSecrets.contains(variable.name())
                || variable.span().source().isDecrypted()
                || variable.isEncrypted()
                || isSecret(variable.name(), variable.value());
    }

    private static boolean isSecret(String name, Value value) {
        return switch (value) {
            case Value.Secret _ -> true;
            case Value.Bool _, Value.Nothing _ -> false;
            case Value.Scalar scalar ->
                SECRET_NAME.matcher(name).find() || scalar.written().contains("PRIVATE KEY");
            case Value.ListValue(var items) -> items.stream().anyMatch(item -> isSecret(name, item));
            case Value.MapValue(var fields) ->
                SECRET_NAME.matcher(name).find()
                        || fields.entrySet().stream().anyMatch(field -> isSecret(field.getKey(), field.getValue()));
        };
    }

    private String mapping(List<InventoryVariable> variables) {
        return variables.stream()
                .filter(variable -> !isSecret(variable))
                .map(variable -> quoted(variable.name()) + ": " + flow(variable.value(), verbatimTexts(variable)))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static Set<String> verbatimTexts(InventoryVariable variable) {
        return variable.node().stream()
                .flatMap(YamlNodes::scalars)
                .filter(YamlNode.Scalar::verbatim)
                .map(YamlNode.Scalar::text)
                .collect(Collectors.toSet());
    }

    /** Numbers and booleans keep their spelling, because 3.10 may be a version and 0644 a mode. */
    private static String flow(Value value, Set<String> verbatim) {
        return switch (value) {
            case Value.Int(var _, String written) -> written;
            case Value.Decimal(var _, String written) -> written;
            case Value.Bool(var _, String written) -> written;
            case Value.Scalar scalar ->
                (verbatim.contains(scalar.written()) ? "!unsafe " : "") + quoted(scalar.written());
            case Value.Nothing _, Value.Secret _ -> "null";
            case Value.ListValue(var items) ->
                items.stream().map(item -> flow(item, verbatim)).collect(Collectors.joining(", ", "[", "]"));
            case Value.MapValue(var fields) ->
                fields.entrySet().stream()
                        .map(field -> quoted(field.getKey()) + ": " + flow(field.getValue(), verbatim))
                        .collect(Collectors.joining(", ", "{", "}"));
        };
    }

    private static String names(List<String> names) {
        return names.stream().map(name -> quoted(name) + ": {}").collect(Collectors.joining(", ", "{", "}"));
    }

    private static String quoted(String text) {
        return StringNode.valueOf(text).toString();
    }
}
