package dev.rappel.modules;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.RecordSchema;
import dev.rappel.engine.value.YamlReader;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Arguments of a task as they stand in a playbook. */
public final class Arguments {
    private Arguments() {}

    /**
     * Decodes them.
     *
     * @throws AssertionError with what is wrong with them
     */
    public static <A extends Record> A of(Class<A> record, String yaml) {
        DiagnosticCollector problems = new DiagnosticCollector();
        return YamlReader.read(new SourceText("task", yaml), problems)
                .flatMap(node -> RecordSchema.of(record).decode(node, problems))
                .orElseThrow(() -> new AssertionError(problems.sorted().toString()));
    }

    /** A call with them, of which these hold a secret. */
    public static <A extends Record> ModuleCall<A> call(Class<A> record, String yaml, String... secret) {
        return new ModuleCall<>(of(record, yaml), Map.of(), Map.of(), Map.of(), Set.of(secret), Optional.empty());
    }
}
