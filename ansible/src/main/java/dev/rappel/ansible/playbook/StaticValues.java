package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.task.TaskCompiler;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.RuntimeGroups;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Evaluates templates while a playbook is read. Facts and the results of tasks are unknown. */
final class StaticValues implements TaskCompiler.Constants {
    private static final String READING = "reading the playbook";

    private final List<Optional<Host>> hosts;
    private final Set<String> assigned;

    /** The values that the includes read so far will store, by host and key. */
    private final Map<Optional<Host>, Map<String, Value>> predicted = new HashMap<>();

    /** @param assigned the variables that the tasks read so far may set */
    StaticValues(List<Host> hosts, Set<String> assigned) {
        this.hosts = hosts.isEmpty()
                ? List.of(Optional.empty())
                : hosts.stream().map(Optional::of).toList();
        this.assigned = assigned;
    }

    /** Whether a scope is one of this class, so that what it yields shapes the list of tasks. */
    static boolean owns(HostScope scope) {
        return scope.learned(READING).isPresent();
    }

    List<String> hostNames() {
        return hosts.stream().flatMap(Optional::stream).map(Host::name).toList();
    }

    /** Returns the scope of each host, or a single one without a host if the play has none. */
    List<HostScope> scopes(VariableStack variables) {
        return hosts.stream().map(host -> scope(variables, host)).toList();
    }

    /** Like {@link #scopes}, once as if the hosts had joined no group so far, and once as if they had joined all that they may. */
    List<HostScope> scopesAfterJoining(VariableStack variables) {
        RuntimeGroups groups = variables.play().playbook().groups();
        return Stream.of(false, true)
                .map(groups::assumed)
                .flatMap(assumed -> hosts.stream().map(host -> scope(variables, host, assumed)))
                .toList();
    }

    private HostScope scope(VariableStack variables, Optional<Host> host) {
        return scope(variables, host, Map.of());
    }

    /** @param assumed values that tasks store on all hosts */
    private HostScope scope(VariableStack variables, Optional<Host> host, Map<String, Value> assumed) {
        Map<String, Value> known = predicted.computeIfAbsent(host, _ -> new HashMap<>());
        NameBindings learned = name -> {
            Value value = NameBindings.Qualified.parse(name).name().equals(READING)
                    ? new Value.Bool(true)
                    : known.getOrDefault(
                            name, assumed.get(NameBindings.Qualified.parse(name).name()));
            if (value != null) {
                return new NameBindings.Known(value);
            }
            return assigned.contains(NameBindings.Qualified.parse(name).name())
                    ? new NameBindings.Unknown()
                    : new NameBindings.Absent();
        };
        return variables.on(host, learned, SecretSink.NONE);
    }

    void predict(HostScope scope, String key, Value value) {
        predicted.computeIfAbsent(scope.host(), _ -> new HashMap<>()).put(key, value);
    }

    @Override
    public Value evaluate(Evaluable keyword, YamlNode node, VariableStack variables) throws Refusal {
        SourceSpan span = Nodes.start(node);
        Set<Value> values = new HashSet<>();
        for (Optional<Host> host : Templates.containsTemplate(node) ? hosts : hosts.subList(0, 1)) {
            switch (JinjaExpression.evaluate(keyword, scope(variables, host), span)) {
                case EvaluationResult.Known(Value value) ->
                    values.add(value instanceof Value.Secret secret ? secret.reveal() : value);
                case EvaluationResult.Failed(Diagnostic error) -> throw new Refusal(error);
                case EvaluationResult.Unknown(var names) ->
                    throw Refusal.unsupported("a value here that is known only after " + names.getFirst(), span);
            }
        }
        if (values.size() > 1) {
            throw Refusal.unsupported("a value here that differs between hosts", span);
        }
        return values.iterator().next();
    }

    /**
     * Evaluates the name of an imported file or role. Ansible does that without the variables of any host, so they are
     * used only if there is no other way.
     */
    String importedName(Evaluable name, YamlNode node, VariableStack variables) throws Refusal {
        HostScope hostless = variables.on(Optional.empty(), _ -> new NameBindings.Absent(), SecretSink.NONE);
        return text(
                JinjaExpression.evaluate(name, hostless, node.span())
                                instanceof EvaluationResult.Known(Value.Scalar text)
                        ? text
                        : evaluate(name, node, variables),
                node);
    }

    Value evaluate(YamlNode node, VariableStack variables) throws Refusal {
        return evaluate(Templates.of(node), node, variables);
    }

    String text(YamlNode node, VariableStack variables) throws Refusal {
        return text(evaluate(node, variables), node);
    }

    /** Returns the text of a template if it is known, and the same on all hosts. */
    Optional<String> constantText(YamlNode node, VariableStack variables) {
        try {
            return Optional.of(text(node, variables));
        } catch (Refusal notConstant) {
            return Optional.empty();
        }
    }

    private static String text(Value value, YamlNode node) throws Refusal {
        if (value instanceof Value.Scalar text) {
            return text.written();
        }
        throw Refusal.malformed("expected a string", Nodes.start(node));
    }

    /** Evaluates a string or a list of strings. */
    List<String> texts(YamlNode node, VariableStack variables) throws Refusal {
        return flatten(evaluate(node, variables)).toList();
    }

    static Stream<String> flatten(Value value) {
        return switch (value) {
            case Value.ListValue(var items) -> items.stream().flatMap(StaticValues::flatten);
            case Value.Scalar text -> Stream.of(text.written());
            default -> Stream.empty();
        };
    }
}
