package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.lookup.Lookups;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A task's {@code loop} or {@code with_*}, and its {@code loop_control}.
 *
 * @param items evaluates to the list
 * @param node the loop as written
 * @param isSingle whether the list has at most one item
 * @param variable the name of the loop variable
 * @param extended whether {@code ansible_loop} is defined
 * @param listsAllItems whether {@code ansible_loop} has {@code allitems}
 * @param pause the seconds between two iterations. An include ignores it: Ansible pauses before it runs any included task
 * @param breakWhen the conditions that end the loop after an iteration
 */
public record Loop(
        Evaluable items,
        YamlNode node,
        boolean isSingle,
        String variable,
        Optional<String> indexVariable,
        boolean extended,
        boolean listsAllItems,
        Optional<YamlNode> pause,
        List<YamlNode> breakWhen) {

    private static final Set<String> LITERAL_CONTROLS =
            Set.of("loop_var", "index_var", "extended", "extended_allitems");

    /** The actions that evaluate their whole loop at once, and so have no result of an iteration to break on. */
    private static final Set<String> WITHOUT_ITERATIONS =
            Keywords.words("add_host group_by include_role include_tasks include_vars");

    /** @param action the task's module, which decides where {@code with_first_found} searches */
    public static Optional<Loop> of(YamlNode.Mapping task, String action) throws Refusal {
        List<YamlNode.Entry> loops =
                task.entries().stream().filter(Loop::isLoop).toList();
        if (loops.isEmpty()) {
            return Optional.empty();
        }
        if (loops.size() > 1) {
            throw Refusal.malformed(
                    "a task can have only one loop", loops.get(1).key().span());
        }
        YamlNode.Entry loop = loops.getFirst();
        Map<String, YamlNode> controls = new HashMap<>();
        Evaluable items = items(loop, action);
        for (YamlNode control : Nodes.elements(task, "loop_control")) {
            for (YamlNode.Entry entry : Nodes.mapping(control, "`loop_control`").entries()) {
                controls.put(entry.key().text(), entry.value());
                if (!isSupported(entry, action)) {
                    Diagnostic error = AnsibleErrorCode.unsupported(
                            "this `loop_control." + entry.key() + "`",
                            entry.key().span());
                    items = items.then((list, _) -> list.equals(new Value.ListValue(List.of()))
                            ? new Binding.Known(list)
                            : new Binding.Failed(error));
                }
            }
        }
        return Optional.of(new Loop(
                items,
                loop.value(),
                loop.key().text().equals("with_first_found"),
                name(controls.get("loop_var")).orElse("item"),
                name(controls.get("index_var")),
                is(controls.get("extended"), true),
                !is(controls.get("extended_allitems"), false),
                Optional.ofNullable(controls.get("pause")).filter(pause -> !Nodes.isNull(pause)),
                Optional.ofNullable(controls.get("break_when"))
                        .map(Nodes::elements)
                        .orElse(List.of())));
    }

    private static boolean isSupported(YamlNode.Entry control, String action) {
        return switch (control.key().text()) {
            case "label", "pause" -> true;
            case "break_when" -> !WITHOUT_ITERATIONS.contains(action);
            default -> LITERAL_CONTROLS.contains(control.key().text()) && !Templates.containsTemplate(control.value());
        };
    }

    public static boolean isLoop(YamlNode.Entry keyword) {
        String name = keyword.key().text();
        return name.equals("loop") ? !Nodes.isNull(keyword.value()) : name.startsWith("with_");
    }

    private static boolean is(@Nullable YamlNode flag, boolean truth) {
        return flag != null && Nodes.is(flag, truth);
    }

    private static Optional<String> name(@Nullable YamlNode node) {
        return node instanceof YamlNode.Scalar scalar ? Optional.of(scalar.text()) : Optional.empty();
    }

    private static Evaluable items(YamlNode.Entry loop, String action) {
        SourceSpan span = Nodes.start(loop.value());
        Evaluable terms = Templates.of(loop.value());
        String plugin = Action.shortName(loop.key().text().replaceFirst("^with_", ""));
        Evaluable items = plugin.equals("loop")
                ? terms
                : scope -> Lookups.loop(
                        plugin,
                        terms.evaluate(scope),
                        scope.with(Map.of("ansible_task_action", new Value.Text(action)))
                                .context(),
                        span);
        Evaluable checked = plugin.equals("loop") || Lookups.isSupported(plugin)
                ? items
                : scope -> findProblem(loop.key(), plugin, scope).orElseGet(() -> items.evaluate(scope));
        return checked.then((value, _) -> switch (value) {
            case Value.ListValue _ -> new Binding.Known(value);
            case Value.Secret secret
            when secret.reveal() instanceof Value.ListValue(var elements) ->
                new Binding.Known(new Value.ListValue(
                        elements.stream().<Value>map(Value.Secret::new).toList()));
            default ->
                new Binding.Failed(Diagnostic.error(
                        JinjaErrorCode.BAD_VALUE,
                        "a loop needs a list, found " + UntypedDecoder.describe(value),
                        span));
        });
    }

    /** Returns an error if ansible-core cannot provide the lookup of a {@code with_*} keyword. */
    private static Optional<Binding> findProblem(YamlNode.Scalar keyword, String plugin, HostScope scope) {
        return scope.context()
                .plugins()
                .findProblem(new ExternalPlugins.Reference(ExternalPlugins.Type.LOOKUP, plugin, keyword.span()))
                .map(problem -> {
                    Diagnostic error = AnsibleErrorCode.unsupported("`" + keyword + "`", keyword.span());
                    for (String note : problem.notes()) {
                        error = error.note(note);
                    }
                    for (String help : problem.helps()) {
                        error = error.help(help);
                    }
                    return new Binding.Failed(error);
                });
    }

    Loop withItems(Evaluable other) {
        return new Loop(other, node, isSingle, variable, indexVariable, extended, listsAllItems, pause, breakWhen);
    }

    /** Returns the names of the variables of an iteration. */
    public List<String> names() {
        List<String> names = new ArrayList<>(List.of(variable, "ansible_loop_var"));
        indexVariable.ifPresent(index -> names.addAll(List.of(index, "ansible_index_var")));
        if (extended) {
            names.add("ansible_loop");
        }
        return names;
    }

    /** Returns the variables of one iteration. */
    public SequencedMap<String, Value> variables(List<Value> list, int index) {
        SequencedMap<String, Value> variables = new LinkedHashMap<>();
        variables.put(variable, list.get(index));
        variables.put("ansible_loop_var", new Value.Text(variable));
        indexVariable.ifPresent(name -> {
            variables.put(name, new Value.Int(index));
            variables.put("ansible_index_var", new Value.Text(name));
        });
        if (extended) {
            variables.put("ansible_loop", position(list, index));
        }
        return variables;
    }

    private Value position(List<Value> list, int index) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        if (listsAllItems) {
            fields.put("allitems", new Value.ListValue(list));
        }
        fields.put("index", new Value.Int(index + 1L));
        fields.put("index0", new Value.Int(index));
        fields.put("first", new Value.Bool(index == 0));
        fields.put("last", new Value.Bool(index == list.size() - 1));
        fields.put("length", new Value.Int(list.size()));
        fields.put("revindex", new Value.Int((long) list.size() - index));
        fields.put("revindex0", new Value.Int(list.size() - index - 1L));
        if (index + 1 < list.size()) {
            fields.put("nextitem", list.get(index + 1));
        }
        if (index > 0) {
            fields.put("previtem", list.get(index - 1));
        }
        return new Value.MapValue(fields);
    }

    /** Returns the variables of the iteration that the engine is at. */
    Layer layer() {
        List<String> names = names();
        return new Layer() {
            @Override
            public Optional<Binding> find(String name, HostScope scope) {
                if (!names.contains(name)) {
                    return Optional.empty();
                }
                return scope.learned(BuiltInNames.ITEMS)
                        .map(items -> items instanceof Binding.Known(Value.ListValue(var list))
                                        && scope.learned(BuiltInNames.ITEM_INDEX)
                                                        .orElse(null)
                                                instanceof Binding.Known(Value.Int index)
                                ? new Binding.Known(Objects.requireNonNull(
                                        variables(list, (int) index.number()).get(name)))
                                : new Binding.Unknown(variable));
            }

            @Override
            public Collection<String> names(HostScope scope) {
                return names;
            }

            @Override
            public boolean mayDefineAny(Set<String> others) {
                return names.stream().anyMatch(others::contains);
            }
        };
    }
}
