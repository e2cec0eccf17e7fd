package dev.rappel.ansible.jinja;

import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Supplier;

/** The state of one evaluation. Once it has read a secret, its result is secret and its errors are masked. */
final class Evaluation {
    /** Ends the evaluation at the first value that is not yet known or has failed. */
    static final class Abort extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final transient Binding result;

        Abort(Binding result) {
            super(null, null, false, false);
            this.result = result;
        }
    }

    private static final int MAX_CALL_DEPTH = 20;
    private final JinjaContext context;
    private final boolean lenient;
    private final Budget budget = new Budget();
    private boolean secret;
    private int calls;

    /**
     * @param lenient whether to apply the rules of connection variables: undefined is false, and scalars print and
     *     compare as written
     */
    Evaluation(JinjaContext context, boolean lenient) {
        this.context = context;
        this.lenient = lenient;
    }

    JinjaContext context() {
        return context;
    }

    Budget budget() {
        return budget;
    }

    boolean isLenient() {
        return lenient;
    }

    boolean hasReadSecret() {
        return secret;
    }

    Object find(String name) {
        Object value = unwrap(context.variables().apply(name));
        return value instanceof Py.Undefined ? Functions.find(name, this).orElse(value) : value;
    }

    static Object unwrap(Binding binding) {
        return switch (binding) {
            case Binding.Known(Value value) -> value;
            case Binding.Undefined(String name) -> new Py.Undefined(name);
            case Binding.Omitted _ -> Py.Constant.OMIT;
            case Binding.Unknown _, Binding.Failed _ -> throw new Abort(binding);
            case Binding.Mapping _, Binding.Sequence _ -> binding;
        };
    }

    /** Runs a macro or an included template. */
    Object call(Supplier<Object> body) {
        budget.iterate();
        if (++calls > MAX_CALL_DEPTH) {
            throw JinjaException.limit("too many nested macros and includes", MAX_CALL_DEPTH);
        }
        Object result = body.get();
        calls--;
        return result;
    }

    Object reveal(Object value) {
        if (value instanceof Value.Secret hidden) {
            secret = true;
            return hidden.reveal();
        }
        return value;
    }

    /** Converts an engine value to an immutable Python value, and returns any other value unchanged. */
    Object read(Object value) {
if (value instanceof Binding lazy) { return read(unwrap(lazy.force())); }
        if (!(value instanceof Value engineValue)) {
            return value;
        }
        budget.spend(1);
        return switch (engineValue) {
            case Value.Secret _ -> read(reveal(value));
            case Value.Text text
            when text.text().stripLeading().startsWith("$ANSIBLE_VAULT;") ->
                throw JinjaException.badValue("the value is still encrypted");
            case Value.Int number -> number.number();
            case Value.Decimal number
            when number.isLongWhole() -> throw JinjaException.unsupported("a number outside the 64-bit range");
            case Value.Decimal number -> number.number();
            case Value.Bool bool -> bool.truth();
            case Value.Scalar scalar -> scalar.written();
            case Value.Nothing _ -> Py.Constant.NONE;
            case Value.ListValue list -> list.items().stream().map(this::read).toList();
            case Value.MapValue map -> {
                Map<Object, Object> fields = new LinkedHashMap<>();
                map.fields().forEach((key, field) -> fields.put(key, read(field)));
                yield Collections.unmodifiableMap(fields);
            }
        };
    }

    boolean isTrue(Object value) {
        return !(lenient && value instanceof Py.Undefined) && Py.isTrue(read(value));
    }

    String print(Object value) {
        if (lenient && reveal(value) instanceof Value.Scalar scalar && !(scalar instanceof Value.Text)) {
            return scalar.written();
        }
        return lenient && value instanceof Boolean ? value.toString() : Printer.str(read(value));
    }

    /** Converts a result to an engine value, dropping omitted items. */
    static Value export(Object value) {
        return switch (Py.defined(value)) {
            case Value original -> original;
            case String text -> new Value.Text(text);
            case Long number -> new Value.Int(number);
            case Double number -> new Value.Decimal(number, Printer.str(number));
            case Boolean truth -> new Value.Bool(truth);
            case Py.Constant constant when constant == Py.Constant.NONE -> new Value.Nothing();
            case Py.View view -> export(view.items());
            case List<?> list ->
                new Value.ListValue(list.stream()
                        .filter(item -> item != Py.Constant.OMIT)
                        .map(Evaluation::export)
                        .toList());
            case Map<?, ?> map -> {
                SequencedMap<String, Value> fields = new LinkedHashMap<>();
                map.forEach((key, field) -> {
                    if (field != Py.Constant.OMIT) {
                        fields.put(Py.string(key), export(field));
                    }
                });
                yield new Value.MapValue(fields);
            }
            default -> throw JinjaException.unsupported(Py.type(value) + " as a result");
        };
    }
}
