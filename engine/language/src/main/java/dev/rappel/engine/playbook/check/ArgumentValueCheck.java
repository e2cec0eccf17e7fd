package dev.rappel.engine.playbook.check;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNodes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * Builds a module's argument record at load time if all values are constant, so that its validation
 * runs before any host is contacted.
 *
 * @param given values by argument name
 */
public record ArgumentValueCheck(ModuleSpec<?> module, Map<String, TemplatedValue> given) {
    private static final Pattern NAMED = Pattern.compile("`([a-z_]+)`");

    public void check(SourceSpan place, DiagnosticCollector problems) {
        SequencedMap<String, Value> values = new LinkedHashMap<>();
        for (Map.Entry<String, TemplatedValue> one : given.entrySet()) {
            Optional<Value> value = value(one.getKey(), one.getValue());
            // A message could quote the secret, and masking is not set up yet.
            if (value.filter(v -> !SecretTexts.isIn(v)).isEmpty()) {
                return;
            }
            values.put(one.getKey(), value.get());
        }
        DiagnosticCollector found = new DiagnosticCollector();
        if (module.schema()
                .decode(YamlNodes.of(new Value.MapValue(values), place), found)
                .isEmpty()) {
            found.sorted().forEach(wrong -> problems.add(atArgument(wrong)));
        }
    }

    /**
     * Returns the value to validate for an argument, or empty if it is not constant. Files and expressions are
     * represented by their source text.
     */
    private Optional<Value> value(String name, TemplatedValue input) {
        Value written = new Value.Text(input.span().text());
        return switch (module.argument(name).map(DeclaredArgument::meaning).orElse(ArgumentTextKind.VALUE)) {
            case VALUE ->
                input instanceof TemplatedValue.Known(Value value, SourceSpan _)
                        ? Optional.of(value)
                        : Optional.empty();
            case CONDITION -> Optional.of(new Value.ListValue(List.of(written)));
            case EXPRESSION, FILE, LOCAL_OR_REMOTE_FILE, FILE_OR_URL, TEMPLATE -> Optional.of(written);
        };
    }

    /** Returns a copy of the diagnostic that points at the first argument mentioned in its title. */
    private Diagnostic atArgument(Diagnostic wrong) {
        return NAMED.matcher(wrong.title())
                .results()
                .flatMap(m -> Optional.ofNullable(given.get(m.group(1))).stream())
                .findFirst()
                .map(input -> wrong.at(input.span()))
                .orElse(wrong);
    }
}
