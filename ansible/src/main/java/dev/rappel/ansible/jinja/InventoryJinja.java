package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.JinjaContext;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.engine.inventory.InventoryTemplates;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.Vault;
import java.util.List;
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
        Binding hosts = mapping(host -> hostvars.apply(host)
                .map(found -> mapping(name -> find(found, name)))
                .orElse(new Binding.Undefined(host)));
        JinjaContext context = new JinjaContext(
                name -> name.equals("hostvars") ? hosts : find(variables, name),
                new LocalFiles(Vault.current()),
                environment);
        return JinjaTemplate.compile(JinjaTemplate.Kind.STRING, source, position, new DiagnosticCollector())
                .flatMap(template -> evaluate(template, context))
                .map(value -> lone ? value : asText(value));
    }

    private static Optional<Value> evaluate(JinjaTemplate template, JinjaContext context) {
        try {
            return switch (template.evaluate(new Evaluation(context, true)).force()) {
                case Binding.Known(Value value) -> Optional.of(value);
                case Binding.Omitted _ -> Optional.of(new Value.Nothing());
                default -> Optional.empty();
            };
        } catch (JinjaException _) {
            // The result is `hostvars` itself, which cannot be listed.
            return Optional.empty();
        }
    }

    private static Binding mapping(Function<String, Binding> entries) {
        return new Binding.Mapping(entries, InventoryJinja::refuseIteration);
    }

    private static List<String> refuseIteration() {
        throw JinjaException.unsupported("iterating over `hostvars` in a connection variable");
    }

    private static Binding find(NameBindings variables, String name) {
        return switch (variables.find(name)) {
            case NameBindings.Known(Value value) -> new Binding.Known(value);
            case NameBindings.Unknown _ -> new Binding.Unknown(name);
            case NameBindings.Absent _ -> new Binding.Undefined(name);
        };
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
