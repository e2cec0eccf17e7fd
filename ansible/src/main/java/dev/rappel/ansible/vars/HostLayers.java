package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The layers whose variables come from the host that a scope is for. */
final class HostLayers {

    static final Layer INVENTORY = new Layer() {
        @Override
        public Optional<Binding> find(String name, HostScope scope) {
            return (name.equals(RuntimeGroups.GROUP_NAMES) ? changedGroupNames(scope) : Optional.<Binding>empty())
                    .or(() -> inventoryVariable(name, scope));
        }

        @Override
        public Collection<String> names(HostScope scope) {
            return joined(scope)
                    .map(JoinedVariables::widest)
                    .orElseGet(scope::inventoryVariables)
                    .all()
                    .keySet();
        }
    };

    /** The variables set by {@code set_fact} and {@code register}. */
    static final Layer ASSIGNED = new Layer() {
        @Override
        public Optional<Binding> find(String name, HostScope scope) {
            // The engine binds `item` in every loop, whatever the task calls its loop variable.
            return name.equals(BuiltInNames.ITEM) ? Optional.empty() : scope.learned(name);
        }

        @Override
        public Collection<String> names(HostScope scope) {
            PlaybookVariables playbook = scope.play().playbook();
            return Stream.concat(playbook.assigned().stream(), playbook.lateFacts().stream())
                    .filter(name -> !name.contains(" "))
                    .toList();
        }
    };

    /** The connection variables that Ansible defines for a task even if the inventory does not. */
    static final Layer CONNECTION_DEFAULTS = Layer.ofEvaluables(Map.of(
            "ansible_host", scope -> scope.lookup("inventory_hostname"),
            "ansible_ssh_host", scope -> scope.lookup("ansible_host"),
            "ansible_user", otherSpelling("ansible_user", "ansible_ssh_user"),
            "ansible_ssh_user", otherSpelling("ansible_ssh_user", "ansible_user"),
            "ansible_port", otherSpelling("ansible_port", "ansible_ssh_port"),
            "ansible_ssh_port", otherSpelling("ansible_ssh_port", "ansible_port"),
            "ansible_private_key_file", otherSpelling("ansible_private_key_file", "ansible_ssh_private_key_file"),
            "ansible_ssh_private_key_file", otherSpelling("ansible_ssh_private_key_file", "ansible_private_key_file"),
            "ansible_connection", Evaluable.of(new Value.Text("ssh"))));

    static final Layer MAGIC = Layer.ofEvaluables(Map.of(
            "groups", HostLayers::groups,
            "hostvars", HostLayers::hostvars,
            "vars", HostScope::asMapping,
            "ansible_facts", Facts::namespace,
            "ansible_playbook_python", HostLayers::playbookPython,
            "inventory_file", scope -> inventoryPath(scope, "inventory_file", file -> file),
            "inventory_dir", scope -> inventoryPath(scope, "inventory_dir", file -> file.resolveSibling(""))));

    private HostLayers() {}

    /** Takes a connection variable from its other name, if the inventory or {@code -e} has that. */
    private static Evaluable otherSpelling(String name, String other) {
        return scope -> {
            boolean isSet = scope.inventoryVariables().find(other).isPresent()
                    || scope.play().playbook().extra().names(scope).contains(other);
            Binding value = isSet ? scope.lookup(other) : new Binding.Undefined(name);
            // The other one may be written as `{{ this_one | default(…) }}`.
            return value instanceof Binding.Failed ? new Binding.Undefined(name) : value;
        };
    }

    private static Binding playbookPython(HostScope scope) {
        return scope.play()
                .playbook()
                .bridge()
                .python()
                .<Binding>map(python -> new Binding.Known(new Value.Text(python)))
                .orElseGet(() -> new Binding.Undefined("ansible_playbook_python"));
    }

    private static Optional<JoinedVariables> joined(HostScope scope) {
        return scope.host().flatMap(scope.play()::joined);
    }

    private static Optional<Binding> inventoryVariable(String name, HostScope scope) {
        Optional<VariableLayers> layers = joined(scope)
                .filter(joined -> joined.mayDefine(name))
                .map(joined -> joined.current(scope.learnedValues()))
                .orElseGet(() -> Optional.of(scope.inventoryVariables()));
        return layers.isEmpty()
                ? Optional.of(new Binding.Unknown(name))
                : definition(name, layers.get().layers(), scope);
    }

    private static Optional<Binding> definition(String name, List<VariableLayers.Layer> layers, HostScope scope) {
        for (int index = layers.size() - 1; index >= 0; index--) {
            InventoryVariable variable = layers.get(index).variables().get(name);
            if (variable != null) {
                List<VariableLayers.Layer> weaker = layers.subList(0, index);
                return Optional.of(scope.merged(
                        scope.evaluate(variable),
                        () -> definition(name, weaker, scope).orElseGet(() -> new Binding.Undefined(name))));
            }
        }
        return Optional.empty();
    }

    private static Binding groups(HostScope scope) {
        return scope.play()
                .inventory()
                .map(inventory -> scope.play().playbook().groups().groups(inventory, scope.learnedValues()))
                .orElseGet(() -> new Binding.Undefined("groups"));
    }

    private static Optional<Binding> changedGroupNames(HostScope scope) {
        RuntimeGroups groups = scope.play().playbook().groups();
        return scope.host()
                .flatMap(host -> scope.play()
                        .inventory()
                        .flatMap(inventory -> groups.groupNames(host, inventory, scope.learnedValues())));
    }

    private static Binding hostvars(HostScope scope) {
        Optional<Inventory> inventory = scope.play().inventory();
        return new Binding.Mapping(
                name -> inventory
                        .flatMap(all -> all.host(name))
                        .map(host -> scope.hostvars(host).asMapping())
                        .orElseGet(() -> new Binding.Undefined("hostvars['" + name + "']")),
                () -> inventory.stream()
                        .flatMap(all -> all.hosts().stream())
                        .map(Host::name)
                        .toList());
    }

    private static Binding inventoryPath(HostScope scope, String name, UnaryOperator<Path> part) {
        return scope.host()
                .map(host -> Path.of(host.declared().source().name())
                        .toAbsolutePath()
                        .normalize())
                .filter(Files::isRegularFile)
                .<Binding>map(file ->
                        new Binding.Known(new Value.Text(part.apply(file).toString())))
                .orElseGet(() -> new Binding.Undefined(name));
    }
}
