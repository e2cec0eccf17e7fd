package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.ansible.jinja.runtime.TemplateRules;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.PendingVariables;
import dev.rappel.ansible.vars.PlaybookVariables;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Compiles the templated names of a {@code set_fact}. A name that is the same on all hosts and known when the playbook is
 * read becomes a plain one. Any other is evaluated with its value, and passed to the module in a mapping.
 */
final class FactNames {
    private static final Pattern TAGS = Pattern.compile("(?s)\\{[{%#].*[}%#]}");

    private final TaskCompiler.Constants constants;
    private final TaskContext context;
    private final Optional<Loop> loop;
    private final PlaybookVariables playbook;
    /** The names that are evaluated with their values, by the argument that stands for them. */
    private final SequencedMap<String, YamlNode.Scalar> late = new LinkedHashMap<>();

    FactNames(TaskCompiler.Constants constants, TaskContext context, Optional<Loop> loop) {
        this.constants = constants;
        this.context = context;
        this.loop = loop;
        this.playbook = context.variables().play().playbook();
    }

    /** Returns the action with plain names only. */
    Action resolve(Action action) {
        if (!action.name().equals("set_fact")) {
            return action;
        }
        SequencedMap<String, YamlNode.Entry> arguments = new LinkedHashMap<>();
        for (YamlNode.Entry entry : action.arguments().values()) {
            YamlNode.Scalar name = Templates.containsTemplate(entry.key()) ? plain(entry.key()) : entry.key();
            arguments.put(name.text(), new YamlNode.Entry(name, entry.value()));
            if (entry.value() instanceof YamlNode.Scalar value && !Templates.containsTemplate(value)) {
                playbook.literalFacts().add(value.text());
            }
        }
        return new Action(action.name(), action.span(), arguments, action.freeForm(), action.isLocal());
    }

    private YamlNode.Scalar plain(YamlNode.Scalar name) {
        if (loop.isEmpty() && constant(text(name), name).orElse(null) instanceof Value.Text(String known)) {
            return Nodes.string(known, name.span());
        }
        String placeholder = "_templated_name_" + late.size();
        late.put(placeholder, name);
        return Nodes.string(placeholder, name.span());
    }

    /** Replaces the placeholders of {@link #resolve} in the compiled arguments. */
    ModuleArguments.Compiled complete(ModuleArguments.Compiled compiled) {
        SequencedMap<String, TemplatedValue> arguments = new LinkedHashMap<>(compiled.arguments());
        List<Evaluable> parts = new ArrayList<>(compiled.parts());
        if (compiled.spec().anyName().isPresent() && TemplateRules.of(playbook.config()) != TemplateRules.CURRENT) {
            arguments.replaceAll((_, argument) -> asFact(argument));
        }
        late.forEach((placeholder, name) -> {
            TemplatedValue.Computed argument =
                    (TemplatedValue.Computed) Objects.requireNonNull(arguments.remove(placeholder));
            Evaluable value = ((JinjaExpression) argument.expression()).evaluable();
            Evaluable variable = text(name).then((text, scope) -> variable((Value.Text) text, name, value, scope));
            // The engine takes this argument for a variable, which is unknown until the task's arguments are known.
            String key = AnsibleModule.TEMPLATED_NAME_PREFIX + name.span().at();
            arguments.put(key, JinjaExpression.of(variable, name).toValue(ValueType.Simple.ANY));
            parts.add(variable);
            playbook.addPendingFacts(new PendingVariables(
                    possibleNames(name), scope -> scope.learned(key).isPresent()));
        });
        return new ModuleArguments.Compiled(
                compiled.spec(), arguments, parts, compiled.unimplemented(), compiled.requirements());
    }

    private static TemplatedValue asFact(TemplatedValue argument) {
        return argument instanceof TemplatedValue.Computed(JinjaExpression given, ValueType type, SourceSpan span)
                ? new JinjaExpression(
                                given.evaluable()
                                        .then((value, scope) ->
                                                new Binding.Known(scope.rules().ofFact(value))),
                                given.text(),
                                span,
                                given.names(),
                                given.testsForChange())
                        .toValue(type)
                : argument;
    }

    private Binding variable(Value.Text text, YamlNode.Scalar node, Evaluable value, HostScope scope) {
        String name = text.text();
        if (!PendingVariables.isIdentifier(name)) {
            return new Binding.Failed(Diagnostic.error(
                            JinjaErrorCode.BAD_VALUE, "`" + name + "` is not a valid variable name", node.span())
                    .help("use letters, digits and `_`"));
        } else if (PendingVariables.isReserved(name, scope)) {
            return new Binding.Failed(
                    AnsibleErrorCode.unsupported("setting `" + name + "` under a name that is known later", node.span())
                            .help("write the name literally, or choose another"));
        }
        playbook.addLateFact(name);
        return value.then((known, _) -> new Binding.Known(new Value.MapValue(new LinkedHashMap<>(Map.of(name, known)))))
                .evaluate(scope);
    }

    /** Returns the names for the items of a known loop, or else any that have the template's prefix and suffix. */
    private Predicate<String> possibleNames(YamlNode.Scalar name) {
        Optional<Value> known = loop.flatMap(items -> constant(namesIn(items, name), name));
        if (known.orElse(null) instanceof Value.ListValue(var names)) {
            Set<Value> all = Set.copyOf(names);
            return candidate -> all.contains(new Value.Text(candidate));
        }
        String[] literal = TAGS.split(name.text(), -1);
        String prefix = literal[0].strip();
        String suffix = literal[literal.length - 1].strip();
        return candidate -> candidate.startsWith(prefix) && candidate.endsWith(suffix);
    }

    private static Evaluable namesIn(Loop loop, YamlNode.Scalar name) {
        Evaluable text = text(name);
        return loop.items()
                .then((list, scope) -> list instanceof Value.ListValue(var items)
                        ? Templates.sequence(IntStream.range(0, items.size())
                                        .<Evaluable>mapToObj(
                                                i -> _ -> text.evaluate(scope.with(loop.variables(items, i))))
                                        .toList())
                                .evaluate(scope)
                        : new Binding.Unknown(name.text()));
    }

    private Optional<Value> constant(Evaluable value, YamlNode node) {
        try {
            return Optional.of(
                    constants.evaluate(scope -> value.evaluate(scope.withAllPending()), node, context.variables()));
        } catch (Refusal notConstant) {
            return Optional.empty();
        }
    }

    private static Evaluable text(YamlNode.Scalar name) {
        return Templates.of(name)
                .then((value, _) -> value instanceof Value.Text
                        ? new Binding.Known(value)
                        : new Binding.Failed(AnsibleErrorCode.unsupported(
                                "a variable name that is secret or not a string", name.span())));
    }
}
