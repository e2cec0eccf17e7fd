package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.value.Value;
import java.math.BigInteger;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Converts the result of a template to a binding. A container stays lazy if any of its elements has no value yet.
 *
 * @param unchanged whether the template has modified no container, so that each still equals its origin
 */
public record ResultExporter(boolean unchanged) {
    Binding export(Object value) {
        return switch (value) {
            case Evaluation.Pending pending -> pending.binding().get();
            case Py.Undefined undefined -> new Binding.Undefined(undefined.name());
            case Py.Constant constant when constant == Py.Constant.OMIT -> new Binding.Omitted();
            case LazyList list -> list.origin().filter(_ -> unchanged).orElseGet(() -> list(list.slots()));
            case LazyDict dict -> dict.origin().filter(_ -> unchanged).orElseGet(() -> dict(dict.slots()));
            case Py.Range _ -> throw JinjaException.badValue("a range cannot be a result; add `| list`");
            case List<?> list -> list(list);
            case Map<?, ?> map -> dict(map);
            default -> new Binding.Known(scalar(value));
        };
    }

    public static Value scalar(Object value) {
        return switch (value) {
            case Value original -> original;
            case String text -> new Value.Text(text);
            case Long number -> new Value.Int(number);
            case BigInteger number -> Value.whole(number);
            case Double number -> new Value.Decimal(number, Printer.str(number));
            case Boolean truth -> new Value.Bool(truth);
            case Py.Constant constant when constant == Py.Constant.NONE -> new Value.Nothing();
            case Py.Constant _ -> throw JinjaException.missingElse();
            default -> throw JinjaException.unsupported(Py.type(value) + " as a result");
        };
    }

    private Binding list(List<?> items) {
        List<Binding> exported = items.stream().map(this::export).toList();
        return simplify(
                new Binding.Sequence(exported.stream()
                        .<Supplier<Binding>>map(item -> () -> item)
                        .toList()),
                exported);
    }

    private Binding dict(Map<?, ?> entries) {
        Map<String, Binding> exported = new LinkedHashMap<>();
        entries.forEach((key, value) -> {
            if (!(key instanceof String name)) {
                throw JinjaException.unsupported("a result with a key of type " + Py.type(key));
            }
            exported.put(name, export(value));
        });
        return simplify(
                new Binding.Mapping(
                        key -> exported.getOrDefault(key, new Binding.Undefined(key)),
                        () -> List.copyOf(exported.keySet())),
                exported.values());
    }

    private static Binding simplify(Binding container, Collection<Binding> elements) {
        return elements.stream().allMatch(Binding.Known.class::isInstance) ? container.force() : container;
    }
}
