package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.text.syntax.PythonRepr;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Python's {@code str} and {@code repr}. */
public final class Printer {
    private Printer() {}

    public static String str(Object value) {
        if (value == Py.Constant.NO_ELSE) {
            return "";
        }
        if (value instanceof ExternalObject object) {
            return object.text("text");
        }
        return value instanceof String text ? text : repr(value);
    }

    public static String repr(Object value) {
        return switch (Py.defined(value)) {
            case String text -> PythonRepr.of(text);
            case Boolean truth -> truth ? "True" : "False";
            case Long _, BigInteger _ -> value.toString();
            case Double number -> PythonRepr.of(Py.finite(number));
            case Py.Constant constant when constant == Py.Constant.NONE -> "None";
            case Py.Range _ -> throw JinjaException.unsupported("printing a range");
            case Py.Tuple tuple ->
                tuple.stream()
                        .map(Printer::repr)
                        .collect(Collectors.joining(", ", "(", tuple.size() == 1 ? ",)" : ")"));
            case List<?> list -> list.stream().map(Printer::repr).collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(entry -> repr(entry.getKey()) + ": " + repr(entry.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            default -> throw JinjaException.unsupported("printing " + Py.type(value));
        };
    }
}
