package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.JinjaTemplate;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;

/** Converts values to the types that modules declare, as Ansible's argument specs do. Others are left to the decoder. */
public final class Coercion {
    private static final Set<String> TRUE = Set.of("y", "yes", "on", "1", "true", "t");
    private static final Set<String> FALSE = Set.of("n", "no", "off", "0", "false", "f");
    private static final Pattern INTEGER = Pattern.compile("[+-]?\\d{1,18}(\\.0*)?");
    private static final Pattern SECONDS = Pattern.compile("\\d{1,9}(\\.\\d+)?");

    private static final Evaluable PYTHON_STRING = Templates.compile(
            JinjaTemplate.Kind.EXPRESSION,
            "value | string",
            EmbeddedPosition.verbatim(new SourceText("str", "value | string").all()));

    private Coercion() {}

    public static Evaluable to(ValueType type, Evaluable input) {
        return input.then((value, scope) -> new Binding.Known(convert(type, value, scope)));
    }

    /** Reads a value as Ansible reads a boolean argument; empty if it is none. */
    public static Optional<Boolean> truth(Value value) {
        if (value instanceof Value.Bool bool) {
            return Optional.of(bool.truth());
        }
        String word =
                value instanceof Value.Scalar scalar ? scalar.written().strip().toLowerCase(Locale.ROOT) : "";
        return TRUE.contains(word) || FALSE.contains(word) ? Optional.of(TRUE.contains(word)) : Optional.empty();
    }

    private static Value convert(ValueType type, Value value, HostScope scope) {
        if (value instanceof Value.Nothing) {
            return value;
        }
        if (value instanceof Value.Secret secret) {
            return new Value.Secret(convert(type, secret.reveal(), scope));
        }
        return switch (type) {
            case ValueType.Secret(ValueType inner) -> new Value.Secret(convert(inner, value, scope));
            case ValueType.ListType(ValueType element) ->
                new Value.ListValue(elements(value).stream()
                        .map(item -> convert(element, item, scope))
                        .toList());
            case ValueType.MapType(ValueType element)
            when value instanceof Value.MapValue(var fields) -> {
                SequencedMap<String, Value> converted = new LinkedHashMap<>();
                fields.forEach((name, field) -> converted.put(name, convert(element, field, scope)));
                yield new Value.MapValue(converted);
            }
            case ValueType.Choice(List<String> words) -> choice(words, value, scope);
            case ValueType.Simple simple -> simple(simple, value, scope);
            default -> value;
        };
    }

    private static List<Value> elements(Value value) {
        return switch (value) {
            case Value.ListValue(var items) -> items;
            case Value.Text(String text) ->
                Arrays.stream(text.split(",", -1)).<Value>map(Value.Text::new).toList();
            default -> List.of(value);
        };
    }

    private static Value choice(List<String> words, Value value, HostScope scope) {
        if (!(value instanceof Value.Bool bool)) {
            return string(value, scope);
        }
        return words.stream()
                .filter((bool.truth() ? TRUE : FALSE)::contains)
                .findFirst()
                .<Value>map(Value.Text::new)
                .orElse(value);
    }

    private static Value simple(ValueType.Simple type, Value value, HostScope scope) {
        String text = switch (value) {
            case Value.Int number -> Long.toString(number.number());
            case Value.Scalar scalar -> scalar.written().strip();
            default -> "";
        };
        return switch (type) {
            case TEXT, PATH -> string(value, scope);
            case BOOL -> truth(value).<Value>map(Value.Bool::new).orElse(value);
            case INT -> INTEGER.matcher(text).matches() ? new Value.Int(new BigDecimal(text).longValue()) : value;
            case DURATION ->
                SECONDS.matcher(text).matches()
                        ? new Value.Time(Duration.ofMillis(
                                new BigDecimal(text).movePointRight(3).longValue()))
                        : value;
            case MODE -> mode(value);
            default -> value;
        };
    }

    /** Writes a number as the octal mode that it is: YAML reads {@code 0644} as 420. */
    static Value mode(Value value) {
        return value instanceof Value.Int bits
                ? new Value.Text("0" + String.format(Locale.ROOT, "%03o", bits.number()))
                : value;
    }

    private static Value string(Value value, HostScope scope) {
        if (value instanceof Value.Text) {
            return value;
        }
        return PYTHON_STRING.evaluate(scope.with(Map.of("value", value))) instanceof Binding.Known(Value text)
                ? text
                : value;
    }
}
