package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The variables that Ansible defines for a run, a play and a role. */
final class MagicVariables {
    private static final Value FALSE = new Value.Bool(false);

    private MagicVariables() {}

    static Layer ofRun(PlaybookContext context, Path playbookDirectory) {
        SequencedMap<String, Value> version = new LinkedHashMap<>();
        List<Integer> numbers = context.ansible().config().version();
        version.put("string", new Value.Text("%d.%d.%d".formatted(numbers.toArray())));
        version.put("full", version.get("string"));
        version.put("major", new Value.Int(numbers.get(0)));
        version.put("minor", new Value.Int(numbers.get(1)));
        version.put("revision", new Value.Int(numbers.get(2)));
        Set<String> tags = context.tags().only();
        Map<String, Value> values = new HashMap<>();
        values.put("playbook_dir", new Value.Text(playbookDirectory.toString()));
        // A plan predicts the run, so it evaluates the tasks as the run will.
        values.put("ansible_check_mode", FALSE);
        values.put("ansible_diff_mode", FALSE);
        values.put("ansible_verbosity", new Value.Int(context.ansible().verbosity()));
        AnsibleConfig config = context.ansible().config();
        values.put(
                "ansible_forks",
                new Value.Int(Long.parseLong(config.text(AnsibleSetting.FORKS).orElse("5"))));
        values.put(
                "ansible_config_file", config.file().<Value>map(Value.Text::new).orElseGet(Value.Nothing::new));
        values.put("ansible_version", new Value.MapValue(version));
        values.put("ansible_run_tags", texts(tags.isEmpty() ? Set.of("all") : new TreeSet<>(tags)));
        values.put("ansible_skip_tags", texts(new TreeSet<>(context.tags().skip())));
        context.limit()
                .ifPresent(limit -> values.put(
                        "ansible_limit", new Value.Text(limit.pattern().text())));
        return Layer.ofValues(values);
    }

    /** @param roles the play's own {@code roles} and those that it imports */
    static Layer ofPlay(
            String name,
            List<Host> hosts,
            Optional<RuntimeHosts> selection,
            Strategy strategy,
            List<RoleUse> roles,
            MetaTasks meta) {
        Evaluable all = selection
                .map(RuntimeHosts::toEvaluable)
                .orElseGet(
                        () -> Evaluable.of(texts(hosts.stream().map(Host::name).toList())));
        Evaluable remaining = meta.remaining(all);
        // The run orders the hosts, so only it knows a batch of several.
        Evaluable batch = strategy.next(0, hosts.size(), hosts.size()) == hosts.size()
                ? remaining
                : strategy.isSerial(hosts.size())
                        ? Templates.sequence(List.of(scope -> scope.lookup("inventory_hostname")))
                        : meta.remaining(scope -> scope.learned(BuiltInNames.BATCH)
                                .orElseGet(() -> new Binding.Unknown("ansible_play_batch")));
        List<String> own = roles.stream().map(use -> use.role().qualifiedName()).toList();
        List<String> dependencies = roles.stream()
                .flatMap(MagicVariables::dependencyNames)
                .distinct()
                .toList();
        Map<String, Evaluable> variables = new HashMap<>();
        variables.put("ansible_play_name", Evaluable.of(new Value.Text(name)));
        variables.put("ansible_play_hosts", remaining);
        variables.put("ansible_play_hosts_all", all);
        variables.put("ansible_play_batch", batch);
        variables.put("play_hosts", batch);
        variables.put("role_names", Evaluable.of(texts(own)));
        variables.put("ansible_play_role_names", Evaluable.of(texts(own)));
        variables.put("ansible_dependent_role_names", Evaluable.of(texts(dependencies)));
        variables.put(
                "ansible_role_names",
                Evaluable.of(texts(Stream.concat(dependencies.stream(), own.stream())
                        .distinct()
                        .toList())));
        return Layer.ofEvaluables(variables);
    }

    private static Stream<String> dependencyNames(RoleUse use) {
        return use.dependencies().stream()
                .flatMap(dependency -> Stream.concat(
                        dependencyNames(dependency), Stream.of(dependency.role().qualifiedName())));
    }

    /** @param users the roles that use it, outermost first */
    static Layer ofRole(RoleUse use, List<RoleUse> users) {
        Role role = use.role();
        Map<String, Value> values = new HashMap<>();
        values.put("role_name", new Value.Text(role.name()));
        values.put("ansible_role_name", new Value.Text(role.qualifiedName()));
        values.put("role_path", new Value.Text(role.path().toString()));
        values.put(
                "ansible_collection_name",
                role.collection().<Value>map(Value.Text::new).orElse(new Value.Nothing()));
        List<Role> parents = new ArrayList<>();
        for (int i = 0; i < users.size(); i++) {
            if ((i + 1 < users.size() ? users.get(i + 1) : use).isFromTask()) {
                parents.addFirst(users.get(i).role());
            }
        }
        if (!parents.isEmpty()) {
            values.put(
                    "ansible_parent_role_names",
                    texts(parents.stream().map(Role::qualifiedName).toList()));
            values.put(
                    "ansible_parent_role_paths",
                    texts(parents.stream().map(Role::path).toList()));
        }
        return Layer.ofValues(values);
    }

    static Value texts(Collection<?> items) {
        return new Value.ListValue(items.stream()
                .<Value>map(item -> new Value.Text(item.toString()))
                .toList());
    }
}
