package dev.rappel.ansible.jinja;

import dev.rappel.engine.inventory.InventoryTemplates;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Renders the connection variables of inventories. */
public final class InventoryJinja implements InventoryTemplates {
    @Override
    public Optional<Value> render(
            String text,
            NameBindings variables,
            Function<String, Optional<NameBindings>> hostvars,
            Function<String, Optional<String>> environment) {
        String stripped = text.strip();
        boolean lone = stripped.startsWith("{{") && stripped.indexOf("}}") == stripped.length() - 2;
        String source = lone ? stripped : text;
        EmbeddedPosition position =
                EmbeddedPosition.verbatim(new SourceSpan(new SourceText("inventory", source), 0, source.length()));
        JinjaContext context =
                new JinjaContext(variables, Map.of("hostvars", hostvars::apply), environment, _ -> Optional.empty());
        return JinjaTemplate.compile(JinjaTemplate.Kind.STRING, source, position, new DiagnosticCollector())
                .map(template -> template.evaluate(new Evaluation(context, true))
                        .orElse(new EvaluationResult.Known(new Value.Nothing())))
                .flatMap(result -> result instanceof EvaluationResult.Known(Value value)
                        ? Optional.of(lone ? value : asText(value))
                        : Optional.empty());
    }

    /** A connection variable with statements is text, even if they print one number or nothing. */
    private static Value asText(Value value) {
        return switch (value) {
            case Value.Secret secret -> new Value.Secret(asText(secret.reveal()));
            case Value.Scalar scalar -> new Value.Text(scalar.written());
            case Value.Nothing _ -> new Value.Text("");
            default -> value;
        };
    }
}
