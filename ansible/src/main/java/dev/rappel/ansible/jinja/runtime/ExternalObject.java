package dev.rappel.ansible.jinja.runtime;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A Python object that a plugin has returned, such as a date. ansible-core evaluates its attributes, methods and
 * operators.
 *
 * @param fields the object as {@code rappel_objects.py} encodes it
 */
record ExternalObject(ExternalPlugins.Reference plugin, Map<Object, Object> fields, Evaluation evaluation) {
    private static final String TYPE = "_rappel_type";

    /** Returns a plugin's result, as an object if it encodes one. */
    static Object decode(Object result, ExternalPlugins.Reference plugin, Evaluation evaluation) {
        return result instanceof Map<?, ?> map && map.containsKey(TYPE)
                ? new ExternalObject(plugin, Py.dict(map), evaluation)
                : result;
    }

    /** Applies a binary operator if either operand is an external object. */
    static Optional<Object> apply(String operator, Object left, Object right) {
        return (left instanceof ExternalObject ? left : right) instanceof ExternalObject object
                ? Optional.of(object.evaluate(operator, List.of(left, right), Map.of()))
                : Optional.empty();
    }

    String type() {
        return text(TYPE);
    }

    String text(String name) {
        return Py.string(field(name));
    }

    private Object field(String name) {
        return evaluation.read(Py.entry(fields, name).orElseThrow(() -> Py.expected("a date or a duration", fields)));
    }

    boolean isTrue() {
        return Py.isTrue(field("truth"));
    }

    Object member(String name) {
        if (isListed("methods", name)) {
            return (Py.Callable)
                    arguments -> evaluate("call", List.of(this, name, arguments.rest()), arguments.keywords());
        }
        return isListed("attributes", name) ? evaluate("get", List.of(this, name), Map.of()) : new Py.Undefined(name);
    }

    private boolean isListed(String field, String name) {
        return List.of(text(field).split(" ", -1)).contains(name);
    }

    private Object evaluate(String operation, List<Object> operands, Map<String, Object> keywords) {
        Arguments named = new Arguments(
                List.of(), Map.of("_rappel_operation", operation, "keywords", keywords), evaluation, plugin.span());
        return evaluation.read(evaluation.externalCalls().call(plugin, operands, named));
    }
}
