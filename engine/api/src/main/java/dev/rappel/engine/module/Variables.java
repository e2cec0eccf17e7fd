package dev.rappel.engine.module;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.RecordSchema;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/** A task's variables on its host, for settings that concern a whole run and are therefore not among its arguments. */
public interface Variables {
    /** No variable is set, so every setting has its default. */
    Variables NONE = of(_ -> Optional.empty(), new SourceText("", "").all(), "");

    /**
     * Decodes a record. Each component names its variable with {@link dev.rappel.engine.value.DefaultFromVariable}.
     *
     * @throws Failure of kind INVALID if a variable has a value that the record does not accept
     */
    <R extends Record> R read(Class<R> type) throws Failure;

    /** Whether a variable's value counts as unset where it would be a default. Roles often declare a variable as empty. */
    static boolean isEmpty(Value value) {
        Value plain = SecretTexts.reveal(value);
        return plain instanceof Value.Nothing || plain.equals(new Value.Text(""));
    }

    /** @param lookup returns the value of a component's variable, if it is set */
    static Variables of(Function<RecordSchema.Component, Optional<Value>> lookup, SourceSpan span, String host) {
        return new Variables() {
            @Override
            public <R extends Record> R read(Class<R> type) throws Failure {
                RecordSchema<R> schema = RecordSchema.of(type);
                SequencedMap<String, Value> given = new LinkedHashMap<>();
                List<String> variables = new ArrayList<>();
                for (RecordSchema.Component component : schema.components()) {
                    lookup.apply(component).filter(value -> !isEmpty(value)).ifPresent(value -> {
                        given.put(component.name(), value);
                        variables.add(component.variable().orElseThrow());
                    });
                }
                DiagnosticCollector problems = new DiagnosticCollector();
                return schema.decode(YamlNodes.of(new Value.MapValue(given), span), problems)
                        .orElseThrow(
                                () -> Failure.of(Failure.Kind.INVALID, "invalid settings in the variables of " + host)
                                        .why(problems.sorted().getFirst().title())
                                        .help("check " + String.join(", ", variables)));
            }
        };
    }
}
