package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.JinjaTemplate;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.Vault;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Compiles YAML whose strings may be Jinja templates. A syntax error fails only the evaluation that reaches it. */
public final class Templates {

    private Templates() {}

    public static Evaluable of(YamlNode node) {
        return of(node, node.span().source().isDecrypted());
    }

    /** Compiles a variable's definition. */
    static Evaluable of(InventoryVariable variable) {
        if (variable.isEncrypted()) {
            return Evaluable.failing(Diagnostic.error(
                            InventoryErrorCode.ENCRYPTED,
                            "`" + variable.name() + "` cannot be decrypted",
                            variable.span())
                    .help(Vault.PASSWORD_HELP));
        }
        boolean secret = variable.span().source().isDecrypted() || variable.value() instanceof Value.Secret;
        return variable.node().map(node -> of(node, secret)).orElseGet(() -> of(variable.value(), variable.span()));
    }

    public static boolean containsTemplate(YamlNode node) {
        return YamlNodes.scalars(node).anyMatch(Templates::isTemplate);
    }

    private static boolean isTemplate(YamlNode.Scalar scalar) {
        return !scalar.verbatim() && !scalar.secret() && JinjaTemplate.isTemplate(scalar.text());
    }

    private static Evaluable of(YamlNode node, boolean secret) {
        if (!containsTemplate(node)) {
            Value value = UntypedDecoder.fromNode(node);
            return constant(secret ? UntypedDecoder.map(value, Value.Secret::new) : value);
        }
        return switch (node) {
            case YamlNode.Scalar scalar -> {
                Evaluable text = compile(JinjaTemplate.Kind.STRING, scalar.text(), EmbeddedPosition.of(scalar));
                yield secret
                        ? text.then((value, scope) ->
                                constant(new Value.Secret(value)).evaluate(scope))
                        : scope -> scope.templated(text.evaluate(scope));
            }
            case YamlNode.Sequence list ->
                sequence(list.items().stream().map(item -> of(item, secret)).toList());
            case YamlNode.Mapping mapping -> {
                SequencedMap<String, Evaluable> entries = new LinkedHashMap<>();
                mapping.entries().forEach(entry -> entries.put(entry.key().text(), of(entry.value(), secret)));
                yield mapping(entries);
            }
        };
    }

    /** Compiles a value that has no YAML source, such as one from an INI inventory or {@code -e}. */
    private static Evaluable of(Value value, SourceSpan span) {
        if (!containsTemplate(value)) {
            return constant(value);
        }
        return switch (value) {
            case Value.ListValue(var items) ->
                sequence(items.stream().map(item -> of(item, span)).toList());
            case Value.MapValue(var fields) -> {
                SequencedMap<String, Evaluable> entries = new LinkedHashMap<>();
                fields.forEach((key, field) -> entries.put(key, of(field, span)));
                yield mapping(entries);
            }
            case Value.Scalar text -> {
                Evaluable template = compile(JinjaTemplate.Kind.STRING, text.written(), (_, _) -> span);
                yield scope -> scope.rules().ofTemplate(template.evaluate(scope));
            }
            default -> constant(value);
        };
    }

    private static boolean containsTemplate(Value value) {
        return UntypedDecoder.anyLeaf(
                value, leaf -> leaf instanceof Value.Text(String text) && JinjaTemplate.isTemplate(text));
    }

    /** Parses the text on first use, since a large project evaluates few of its templates. */
    public static Evaluable compile(JinjaTemplate.Kind kind, String text, EmbeddedPosition position) {
        AtomicReference<@Nullable Evaluable> parsed = new AtomicReference<>();
        return scope -> Objects.requireNonNull(
                        parsed.updateAndGet(known -> known == null ? parse(kind, text, position) : known))
                .evaluate(scope);
    }

    private static Evaluable parse(JinjaTemplate.Kind kind, String text, EmbeddedPosition position) {
        DiagnosticCollector problems = new DiagnosticCollector();
        return JinjaTemplate.compile(kind, text, position, problems)
                .<Evaluable>map(template -> scope -> scope.evaluate(template))
                .orElseGet(() -> Evaluable.failing(problems.sorted().getFirst()));
    }

    private static Evaluable constant(Value value) {
        if (!SecretTexts.isIn(value)) {
            return Evaluable.of(value);
        }
        return scope -> {
            scope.maskSecretsIn(value);
            return new Binding.Known(value);
        };
    }

    public static Evaluable sequence(List<Evaluable> items) {
        return scope -> {
            scope.searchLater(items);
            return new Binding.Sequence(items.stream()
                    .<Supplier<Binding>>map(item -> () -> scope.evaluateOnce(item))
                    .toList());
        };
    }

    public static Evaluable mapping(SequencedMap<String, Evaluable> entries) {
        return scope -> {
            scope.searchLater(entries.values());
            return new Binding.Mapping(
                    key -> {
                        Evaluable entry = entries.get(key);
                        return entry == null ? new Binding.Undefined(key) : scope.evaluateOnce(entry);
                    },
                    () -> List.copyOf(entries.keySet()));
        };
    }
}
