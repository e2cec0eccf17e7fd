package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One invocation of a module: a task on one host, with its inputs resolved by the engine.
 *
 * @param args the arguments, with templates rendered and types decoded
 * @param judged the evaluated conditions of each condition argument, in order
 * @param values the value of each expression argument
 * @param contents the content of each file or template argument
 * @param secret the names of the arguments that contain a secret; anything derived from them must
 *     be wrapped in {@link Value.Secret}
 * @param done the results of this task's acts on this host, from this run or the one it resumes;
 *     empty before the first act
 * @param elsewhere returns this task's arguments on another host, by host name
 * @param resumed this task's result in the run being resumed; see {@link Module#choosesPhase}. Or the state of
 *     its {@link ResumePoint}
 * @param excludedHosts supplies the hosts that match the play's pattern but are excluded, for
 *     example by {@code --limit}, as name to inventory address
 * @param playbook the name of the playbook that was run, without directory and extension, also for a task that it
 *     imports; empty if there is none
 * @param contentsElsewhere like {@code elsewhere}, for {@code contents}
 * @param variables the task's variables on this host
 * @param runsOnce whether the task runs on this host for all the others, as with {@code run_once}
 * @param <A> the module's argument record
 */
public record ModuleCall<A extends Record>(
        A args,
        Map<String, List<Judged>> judged,
        Map<String, Value> values,
        Map<String, FileContent> contents,
        Set<String> secret,
        Optional<Value.MapValue> done,
        Function<String, Optional<A>> elsewhere,
        Optional<Value.MapValue> resumed,
        Supplier<SequencedMap<String, String>> excludedHosts,
        String playbook,
        Function<String, Optional<Map<String, FileContent>>> contentsElsewhere,
        Variables variables,
        boolean runsOnce) {
    public ModuleCall {
        judged = Map.copyOf(judged);
        values = Map.copyOf(values);
        contents = Map.copyOf(contents);
        secret = Set.copyOf(secret);
    }

    /** Creates a call for a run that is not resumed. */
    public ModuleCall(
            A args,
            Map<String, List<Judged>> judged,
            Map<String, Value> values,
            Map<String, FileContent> contents,
            Set<String> secret,
            Optional<Value.MapValue> done,
            Function<String, Optional<A>> elsewhere) {
        this(
                args,
                judged,
                values,
                contents,
                secret,
                done,
                elsewhere,
                Optional.empty(),
                LinkedHashMap::new,
                "",
                _ -> Optional.empty(),
                Variables.NONE,
                false);
    }

    /** Creates a call whose arguments are the same on all hosts. */
    public ModuleCall(
            A args,
            Map<String, List<Judged>> judged,
            Map<String, Value> values,
            Map<String, FileContent> contents,
            Set<String> secret,
            Optional<Value.MapValue> done) {
        this(args, judged, values, contents, secret, done, _ -> Optional.empty());
    }

    /** Creates a call that has only arguments. */
    public static <A extends Record> ModuleCall<A> of(A args) {
        return new ModuleCall<>(args, Map.of(), Map.of(), Map.of(), Set.of(), Optional.empty());
    }

    /**
     * Returns this task's arguments on another host, whose variables may differ. For tasks that
     * inspect all {@link HostAccess#partitionHosts}.
     */
    public A on(String host) {
        return elsewhere.apply(host).orElse(args);
    }

    /** Like {@link #on}, for the content of each file or template argument. */
    public Map<String, FileContent> contentsOn(String host) {
        return contentsElsewhere.apply(host).orElse(contents);
    }

    /** Wraps a string derived from an argument, as a secret if the argument contains one. */
    public Value text(String argument, String text) {
        return value(argument, new Value.Text(text));
    }

    /** Returns a value derived from an argument, as a secret if the argument contains one. */
    public Value value(String argument, Value value) {
        return secret.contains(argument) ? new Value.Secret(value) : value;
    }

    /** Applies {@link #text} to each value of a map, such as an environment. */
    public SequencedMap<String, Value> texts(String argument, Map<String, String> texts) {
        SequencedMap<String, Value> values = new LinkedHashMap<>();
        texts.forEach((name, text) -> values.put(name, text(argument, text)));
        return values;
    }

    /** Returns a copy with other arguments on this host. */
    public ModuleCall<A> withArgs(A other) {
        return new ModuleCall<>(
                other,
                judged,
                values,
                contents,
                secret,
                done,
                elsewhere,
                resumed,
                excludedHosts,
                playbook,
                contentsElsewhere,
                variables,
                runsOnce);
    }

    /** Returns a copy with these variables. */
    public ModuleCall<A> withVariables(Variables other) {
        return new ModuleCall<>(
                args,
                judged,
                values,
                contents,
                secret,
                done,
                elsewhere,
                resumed,
                excludedHosts,
                playbook,
                contentsElsewhere,
                other,
                runsOnce);
    }

    /** Returns a copy with the given result of this call's acts. */
    public ModuleCall<A> done(Value.MapValue given) {
        return new ModuleCall<>(
                args,
                judged,
                values,
                contents,
                secret,
                Optional.of(given),
                elsewhere,
                resumed,
                excludedHosts,
                playbook,
                contentsElsewhere,
                variables,
                runsOnce);
    }

    /** Returns a copy with the task's result from the run being resumed. */
    public ModuleCall<A> resuming(Value.MapValue result) {
        return new ModuleCall<>(
                args,
                judged,
                values,
                contents,
                secret,
                done,
                elsewhere,
                Optional.of(result),
                excludedHosts,
                playbook,
                contentsElsewhere,
                variables,
                runsOnce);
    }

    /** Returns a string field of the {@link #resumed} result. */
    public Optional<String> resumedText(String field) {
        return resumed.flatMap(result ->
                result.fields().get(field) instanceof Value.Text(String text) ? Optional.of(text) : Optional.empty());
    }

    /** The result of {@link Module#act} when there is nothing to return. */
    public static Value.MapValue nothing() {
        return new Value.MapValue(new LinkedHashMap<>());
    }

    /**
     * An evaluated condition.
     *
     * @param text its source text
     * @param truth its value; empty if not yet known, which happens only in a plan
     * @param seen the values that it references, keyed as written, with secrets masked
     */
    public record Judged(String text, Optional<Boolean> truth, Value.MapValue seen) {}
}
