package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.ansible.task.Conditions;
import dev.rappel.ansible.task.Loop;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.task.TaskCompiler;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.GroupChange;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.Membership;
import dev.rappel.ansible.vars.RuntimeGroups;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.playbook.model.ResultFormat;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Expands {@code group_by} and {@code add_host} into a task that stores the memberships that they add. */
final class GroupTasks {
    private static final List<String> HOST_ARGUMENTS = List.of("name", "hostname", "host");
    private static final List<String> GROUP_ARGUMENTS = List.of("groupname", "groups", "group");
    private static final List<String> RESULT_KEYWORDS = List.of("register", "failed_when", "until", "async");
    private static final String SEPARATOR = "\n";
    private static final Pattern TEMPLATED_NAME = Pattern.compile("([\\w.-]*)\\{[^,]*}([\\w.-]*)");
    private static final Pattern ANY_NAME = Pattern.compile(".*");

    private static final ResultFormat FORMAT = new ResultFormat() {
        @Override
        public boolean selectsHosts() {
            return true;
        }
    };

    private final TaskExpander expander;
    private final Invocation task;
    private final SourceSpan span;
    private final boolean isAddHost;
    private final RuntimeGroups runtimeGroups;

    GroupTasks(TaskExpander expander, Invocation task) {
        this.expander = expander;
        this.task = task;
        this.span = task.action().span();
        this.isAddHost = task.action().name().equals("add_host");
        this.runtimeGroups = expander.playbook().variables().groups();
    }

    void expand() throws Refusal {
        rejectUnsupported();
        Evaluable host = isAddHost
                ? Templates.of(argument(HOST_ARGUMENTS).orElseThrow(() -> missing("name")))
                : scope -> scope.lookup("inventory_hostname");
        YamlNode groupsNode = isAddHost
                ? argument(GROUP_ARGUMENTS).orElse(Nodes.string(HostGroup.ALL, span))
                : task.action().argument("key").orElseThrow(() -> missing("key"));
        Evaluable hostName = host.then((name, _) -> name instanceof Value.Text(String text) && !text.contains(SEPARATOR)
                ? new Binding.Known(name)
                : invalid("the host's name"));
        Evaluable groups = Templates.of(groupsNode).then((value, _) -> groupNames(value));
        Selection selection = expander.select(
                task,
                Templates.sequence(List.of(hostName.then(this::withUnchangedVariables), groups))
                        .then((names, _) -> new Binding.Known(
                                new Value.Text(StaticValues.flatten(names).collect(Collectors.joining(SEPARATOR))))));

        Evaluable memberships = Evaluable.of(Membership.write(List.of()));
        Optional<Inventory> inventory = task.place().variables().play().inventory();
        if (inventory.isPresent()) {
            GroupChange change = predict(selection.key(), inventory.get(), hostName, groups, namePattern(groupsNode));
            runtimeGroups.add(change);
            memberships = scope -> check(selection.entries().evaluate(scope).force(), change, inventory.get());
        }
        expander.store(
                new TaskCompiler.Assignment(
                        selection.key(), memberships, TaskCompiler.title(task.node(), task.action()), FORMAT),
                selection.taskConditions(),
                isAddHost, // As in Ansible, it runs for the first host only.
                task.place());
    }

    /** Returns the host's name, if the variables that {@code add_host} gives it have the values that it already has. */
    private Binding withUnchangedVariables(Value name, HostScope scope) {
        Optional<HostScope> added = name instanceof Value.Text(String host) ? scope.on(host) : Optional.empty();
        for (YamlNode.Entry argument : task.action().arguments().values()) {
            String variable = argument.key().text();
            if (!isAddHost
                    || added.isEmpty()
                    || HOST_ARGUMENTS.contains(variable)
                    || GROUP_ARGUMENTS.contains(variable)) {
                continue;
            }
            Binding given = Templates.of(argument.value()).evaluate(scope).force();
            if (given instanceof Binding.Known(Value value)) {
                Binding present = added.get().lookup(variable).force();
                if (present instanceof Binding.Unknown) {
                    return present;
                }
                if (!(present instanceof Binding.Known(Value own)
                        && ((own instanceof Value.Scalar one && value instanceof Value.Scalar other)
                                ? one.written().equals(other.written())
                                : own.equals(value)))) {
                    return new Binding.Failed(AnsibleErrorCode.unsupported(
                                    "changing `" + variable + "` with `add_host`",
                                    argument.key().span())
                            .help("set it in the inventory, or with `set_fact`"));
                }
            } else if (!(given instanceof Binding.Omitted)) {
                return given;
            }
        }
        return new Binding.Known(name);
    }

    private void rejectUnsupported() throws Refusal {
        String module = "`" + task.action().name() + "`";
        if (!expander.playbook().isAnsible()) {
            throw Refusal.unsupported(module + " in a native play", span)
                    .help("call the role from an Ansible playbook");
        }
        if (!isAddHost) {
            task.action().allowOnly(Set.of("key"));
        }
        if (task.action().freeForm().isPresent()) {
            throw Refusal.unsupported("free-form text after " + module, span).help("write `name=value`, or a mapping");
        }
        for (String keyword : RESULT_KEYWORDS) {
            Optional<YamlNode> value = Nodes.get(task.node(), keyword);
            if (value.isPresent()) {
                throw Refusal.unsupported(
                        "`" + keyword + "` on " + module, value.get().span());
            }
        }
        Optional<YamlNode> notify = task.place().context().keywords().get("notify");
        if (notify.isPresent()) {
            throw Refusal.unsupported("`notify` on " + module, notify.get().span());
        }
    }

    private Optional<YamlNode> argument(List<String> aliases) {
        return aliases.stream()
                .flatMap(name -> task.action().argument(name).stream())
                .findFirst();
    }

    private Refusal missing(String argument) {
        return Refusal.malformed("`" + task.action().name() + "` needs `" + argument + "`", span);
    }

    private Binding invalid(String what) {
        return new Binding.Failed(
                Diagnostic.error(JinjaErrorCode.BAD_VALUE, what + " must be one line of text, and not a secret", span));
    }

    private Binding groupNames(Value value) {
        List<Value> written = switch (value) {
            case Value.Text(String text) when isAddHost && text.isEmpty() -> List.of();
            case Value.Text(String text)
            when isAddHost ->
                Stream.of(text.split(",", -1)).<Value>map(Value.Text::new).toList();
            case Value.ListValue(var items) when isAddHost -> items;
            default -> List.of(value);
        };
        List<String> names = new ArrayList<>();
        for (Value name : written) {
            if (!(name instanceof Value.Text(String text)) || text.isBlank() || text.contains(SEPARATOR)) {
                return invalid("a group's name");
            }
            names.add(isAddHost ? text.strip() : text.replace(' ', '-'));
        }
        return new Binding.Known(MagicVariables.texts(names));
    }

    /** Returns what a group's name is known to start and end with, as in {@code role_{{ result.stdout }}}. */
    private static Pattern namePattern(YamlNode groups) {
        Matcher name = TEMPLATED_NAME.matcher(groups instanceof YamlNode.Scalar scalar ? scalar.text() : "");
        return name.matches()
                ? Pattern.compile(Pattern.quote(name.group(1)) + ".*" + Pattern.quote(name.group(2)))
                : ANY_NAME;
    }

    private GroupChange predict(String key, Inventory inventory, Evaluable host, Evaluable groups, Pattern names) {
        Evaluable condition = Conditions.all(task.conditions());
        Set<Membership> named = new LinkedHashSet<>();
        Set<String> unnamed = new LinkedHashSet<>();
        expander.statics().scopes(task.place().variables()).stream()
                .flatMap(this::iterations)
                .filter(scope ->
                        !(condition.evaluate(scope) instanceof Binding.Known(Value.Bool holds)) || holds.truth())
                .forEach(scope -> {
                    Collection<String> hosts = host.evaluate(scope) instanceof Binding.Known(Value.Text(String name))
                            ? List.of(name)
                            : inventory.hostNames();
                    if (groups.evaluate(scope) instanceof Binding.Known(Value known)) {
                        StaticValues.flatten(known)
                                .forEach(group -> hosts.forEach(one -> named.add(new Membership(one, group))));
                    } else {
                        unnamed.addAll(hosts);
                    }
                });
        return new GroupChange(key, expander.statics().hostNames(), inventory, named, unnamed, names);
    }

    private Stream<HostScope> iterations(HostScope scope) {
        if (task.loop().isEmpty()) {
            return Stream.of(scope);
        }
        Loop loop = task.loop().get();
        return loop.items().evaluate(scope) instanceof Binding.Known(Value.ListValue(var items))
                ? IntStream.range(0, items.size()).mapToObj(index -> scope.with(loop.variables(items, index)))
                : Stream.of(scope.withUnknown(loop.names()));
    }

    /** Returns the memberships to store. While they are unknown, it checks those that the task names. */
    private Binding check(Binding entries, GroupChange change, Inventory inventory) {
        Collection<Membership> memberships = switch (entries) {
            case Binding.Known(Value stored) ->
                Selection.targets(stored).stream().flatMap(GroupTasks::parse).toList();
            case Binding.Unknown _ -> change.named();
            default -> List.of();
        };
        return memberships.stream()
                .flatMap(one -> problem(one, change, inventory).stream())
                .<Binding>map(Binding.Failed::new)
                .findFirst()
                .orElseGet(() -> entries instanceof Binding.Known
                        ? new Binding.Known(Membership.write(List.copyOf(memberships)))
                        : entries);
    }

    private static Stream<Membership> parse(String target) {
        List<String> names = List.of(target.split(SEPARATOR, -1));
        Stream<String> groups =
                names.size() == 1 ? Stream.of(HostGroup.ALL) : names.stream().skip(1);
        return groups.map(group -> new Membership(names.getFirst(), group));
    }

    private Optional<Diagnostic> problem(Membership one, GroupChange change, Inventory inventory) {
        if (!inventory.hostNames().contains(one.host())) {
            return Optional.of(AnsibleErrorCode.unsupported("adding the new host `" + one.host() + "`", span)
                    .help("list it in the inventory, or create it in one run and configure it in the next"));
        }
        if (one.existsIn(inventory)) {
            return Optional.empty();
        }
        Diagnostic refusal =
                AnsibleErrorCode.unsupported("adding " + one.host() + " to the group `" + one.group() + "`", span);
        if (one.group().equals(HostGroup.UNGROUPED)
                || inventory.host(one.group()).isPresent()) {
            return Optional.of(refusal.help("the name is reserved or belongs to a host: choose another"));
        }
        Optional<String> withVariables = runtimeGroups.groupWithVariables(one);
        if (withVariables.isPresent()) {
            DiagnosticCollector files = new DiagnosticCollector();
            // The connections and the guards are set up before the run.
            Optional<String> fixed = runtimeGroups.variablesOf(one, files).stream()
                    .filter(name -> ConnectionVariables.NAMES.contains(name) || name.startsWith("rappel_"))
                    .findFirst();
            if (files.hasErrors()) {
                return files.sorted().stream()
                        .filter(found -> found.severity() == Diagnostic.Severity.ERROR)
                        .findFirst();
            } else if (fixed.isPresent()) {
                return Optional.of(refusal.help("`" + fixed.get() + "` cannot change during a run: list the host in `"
                        + withVariables.get() + "`"));
            } else if (!change.named().contains(one)) {
                return Optional.of(refusal.help("`" + withVariables.get()
                        + "` has variables, so its name must be known before the run: name it literally, with `when`"));
            }
        }
        return change.isPossible(one)
                ? Optional.empty()
                : Optional.of(refusal.help(
                        "the plan could not derive this membership: name the group literally, with `when`"));
    }
}
