package dev.rappel.ansible.fallback;

import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.PlaybookVariables;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resolve.VariableReader;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Rappel's {@code setup}, followed by Ansible's if the playbook mentions a fact that only Ansible gathers. If that is not
 * possible, the fact stays unsupported, which matters only to a task that reads it.
 *
 * @param variables present during a call
 */
public record CompletedSetup<A extends Record, S>(
        Module<A, S> own, PlaybookVariables playbook, Optional<HostScope> variables)
        implements Module<A, CompletedSetup.State<S>>, VariableReader {
    private static final String SETUP = "ansible.builtin.setup";
    private static final String FACTS = "ansible_facts";
    private static final String UNSUPPORTED = "unsupported_facts";

    /**
     * @param asked the facts that Ansible was asked for, without their prefix
     * @param added those of them that the host has, with their prefix
     */
    public record State<S>(S own, List<String> asked, Map<String, Value> added) {}

    /** Returns the module to call in place of the given one. */
    public static ModuleSpec<?> apply(ModuleSpec<?> spec, Modules modules, PlaybookVariables playbook) {
        if (!spec.name().equals(SETUP)) {
            return spec;
        }
        Module<?, ?> completed = new CompletedSetup<>(modules.module(spec), playbook, Optional.empty());
        return spec.implementedBy(SETUP, () -> completed);
    }

    @Override
    public ModuleSpec<A> spec() {
        return own.spec();
    }

    @Override
    public Module<?, ?> withVariables(NameBindings bindings) {
        return new CompletedSetup<>(own, playbook, Optional.of((HostScope) bindings));
    }

    @Override
    public ObservationMethod<State<S>> observe(ModuleCall<A> call) {
        ObservationMethod.Scripted<S> gathering = (ObservationMethod.Scripted<S>) own.observe(call);
        return new ObservationMethod.Scripted<>(gathering.script(), new ObservationMethod.Reader<>() {
            @Override
            public State<S> read(ScriptResult reply) throws Failure {
                return new State<>(gathering.reader().read(reply), List.of(), Map.of());
            }

            @Override
            public State<S> read(ScriptResult reply, HostAccess host) throws Failure, InterruptedException {
                return complete(read(reply), host, call, gathering.script().deadline());
            }
        });
    }

    private State<S> complete(State<S> state, HostAccess host, ModuleCall<A> call, Duration deadline)
            throws InterruptedException {
        if (variables.isEmpty() || playbook.bridge().remedy().isPresent()) {
            return state;
        }
        List<String> wanted = unsupported(own.result(state.own, call)).stream()
                .filter(playbook.factMentions().in(variables.get()))
                .toList();
        if (wanted.isEmpty()) {
            return state;
        }
        Value filter = texts(wanted.stream().map("ansible_"::concat).toList());
        FallbackArguments arguments = new FallbackArguments(
                Map.of("filter", filter),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                deadline,
                Optional.empty(),
                false);
        try {
            // Ansible's own search takes the first Python on the PATH, even one that does not start.
            if (facts(own.result(state.own, call)).get("ansible_python") instanceof Value.MapValue(var python)
                    && python.get("executable") instanceof Value.Text(String path)) {
                TaskExecution.rememberInterpreter(host, path);
            }
            Value.MapValue result = new TaskExecution(
                            playbook.bridge().module(SETUP, List.of()), host, ModuleCall.of(arguments), variables.get())
                    .check();
            return RegisteredResultBuilder.isTrue(result, ResultJudge.FAILED)
                    ? state
                    : new State<>(state.own, wanted, facts(result));
        } catch (Failure noPython) {
            return state;
        }
    }

    @Override
    public Value.MapValue result(State<S> state, ModuleCall<A> call) {
        Value.MapValue gathered = own.result(state.own, call);
        SequencedMap<String, Value> facts = new LinkedHashMap<>(facts(gathered));
        facts.putAll(state.added);
        SequencedMap<String, Value> fields = new LinkedHashMap<>(gathered.fields());
        fields.put(FACTS, new Value.MapValue(facts));
        fields.put(
                UNSUPPORTED,
                texts(unsupported(gathered).stream()
                        .filter(name -> !state.asked.contains(name))
                        .toList()));
        return new Value.MapValue(fields);
    }

    private static Map<String, Value> facts(Value.MapValue result) {
        return result.fields().get(FACTS) instanceof Value.MapValue(var facts) ? facts : Map.of();
    }

    private static List<String> unsupported(Value.MapValue result) {
        return result.fields().get(UNSUPPORTED) instanceof Value.ListValue(var names)
                ? names.stream().map(name -> ((Value.Scalar) name).written()).toList()
                : List.of();
    }

    private static Value texts(List<String> texts) {
        return new Value.ListValue(texts.stream().<Value>map(Value.Text::new).toList());
    }

    @Override
    public State<S> predict(State<S> observed, ModuleCall<A> call, List<Act> earlier) {
        return new State<>(own.predict(observed.own, call, earlier), observed.asked, observed.added);
    }

    @Override
    public Change<State<S>> diff(State<S> state, ModuleCall<A> call) {
        return new Change.None<>();
    }

    @Override
    public Undo undo(State<S> before, ModuleCall<A> call, Change.Some<State<S>> change) {
        return new Undo.Nothing();
    }

    @Override
    public boolean seesAnything(ModuleCall<A> call) {
        return own.seesAnything(call);
    }

    @Override
    public boolean isReadOnly() {
        return true;
    }
}
