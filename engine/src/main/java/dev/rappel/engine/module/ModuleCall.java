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
 * One use of a module: a task, on one host, with everything the engine worked out beforehand.
 *
 * @param args the arguments, templates rendered and types decoded
 * @param judged for each argument that means a condition, its conditions in order
 * @param values for each argument that means an expression, its value
 * @param contents for each argument that means a file or a template, the bytes
 * @param secret the names of the arguments whose value holds a secret: what is made of them must go
 *     into a {@link Value.Secret} again
 * @param done what the acts of this very task gave back on this host earlier in this run or the one
 *     it resumes; empty as long as nothing was done
 * @param elsewhere gives the arguments that this task has on another host, by its name
 * @param resumed the result that this task had in the run that is resumed, for modules that {@link
 *     Module#choosesPhase}
 * @param excludedHosts gives the hosts that the play's pattern selects but that take no part, as
 *     after {@code --limit}: the inventory's address of each, by its name
 * @param <A> the module's argument record
 */
public record ModuleCall<A extends Record>(
        A args,
        Map<String, List<Judged>> judged,
        Map<String, Value> values,
        Map<String, FileContent> contents,
        Set<String> secret,
        Optional<Value.Fields> done,
        Function<String, Optional<A>> elsewhere,
        Optional<Value.Fields> resumed,
        Supplier<SequencedMap<String, String>> excludedHosts) {
    public ModuleCall {
        judged = Map.copyOf(judged);
        values = Map.copyOf(values);
        contents = Map.copyOf(contents);
        secret = Set.copyOf(secret);
    }

    /** A call in a run that resumes none. */
    public ModuleCall(
            A args,
            Map<String, List<Judged>> judged,
            Map<String, Value> values,
            Map<String, FileContent> contents,
            Set<String> secret,
            Optional<Value.Fields> done,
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
                LinkedHashMap::new);
    }

    /** A call of a task that is the same on all hosts. */
    public ModuleCall(
            A args,
            Map<String, List<Judged>> judged,
            Map<String, Value> values,
            Map<String, FileContent> contents,
            Set<String> secret,
            Optional<Value.Fields> done) {
        this(args, judged, values, contents, secret, done, _ -> Optional.empty());
    }

    /** A call of which nothing but the arguments is worth telling. */
    public static <A extends Record> ModuleCall<A> of(A args) {
        return new ModuleCall<>(args, Map.of(), Map.of(), Map.of(), Set.of(), Optional.empty());
    }

    /**
     * The arguments as this task has them on another host, whose variables may give it others; for
     * tasks that look at all hosts that are changed {@link HostAccess#partitionHosts}.
     */
    public A on(String host) {
        return elsewhere.apply(host).orElse(args);
    }

    /** A text of this argument's, as a secret if it holds one. */
    public Value text(String argument, String text) {
        Value open = new Value.Text(text);
        return secret.contains(argument) ? new Value.Secret(open) : open;
    }

    /** Texts of this argument's by their names, such as an environment. */
    public SequencedMap<String, Value> texts(String argument, Map<String, String> texts) {
        SequencedMap<String, Value> values = new LinkedHashMap<>();
        texts.forEach((name, text) -> values.put(name, text(argument, text)));
        return values;
    }

    /** The same call after its acts gave this back. */
    public ModuleCall<A> done(Value.Fields given) {
        return new ModuleCall<>(
                args,
                judged,
                values,
                contents,
                secret,
                Optional.of(given),
                elsewhere,
                resumed,
                excludedHosts);
    }

    /** The same call, of a task that had this result in the run that is resumed. */
    public ModuleCall<A> resuming(Value.Fields result) {
        return new ModuleCall<>(
                args,
                judged,
                values,
                contents,
                secret,
                done,
                elsewhere,
                Optional.of(result),
                excludedHosts);
    }

    /** A text field of the {@link #resumed} result. */
    public Optional<String> resumedText(String field) {
        return resumed.flatMap(result ->
                result.fields().get(field) instanceof Value.Text(String text)
                        ? Optional.of(text)
                        : Optional.empty());
    }

    /** The result of {@link Module#act} when there is nothing to return. */
    public static Value.Fields nothing() {
        return new Value.Fields(new LinkedHashMap<>());
    }

    /**
     * A condition, judged.
     *
     * @param text as the user wrote it
     * @param truth empty while it cannot be known yet, which happens only in a plan
     * @param seen what it reads, each thing as far as it is written, secrets masked
     */
    public record Judged(String text, Optional<Boolean> truth, Value.Fields seen) {}
}
