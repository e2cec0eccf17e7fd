package dev.rappel.ansible.jinja;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments of a call, consumed in the order of the parameters. Any that are left over are an error. */
final class Arguments {
    private final List<Object> positional;
    private final Map<String, Object> named;
    private final Evaluation evaluation;

    Arguments(List<Object> positional, Map<String, Object> named, Evaluation evaluation) {
        this.positional = new ArrayList<>(positional);
        this.named = new LinkedHashMap<>(named);
        this.evaluation = evaluation;
    }

    Evaluation evaluation() {
        return evaluation;
    }

    /** Takes the next argument without converting it; it may be undefined. */
    Optional<Object> optional(String name) {
        return positional.isEmpty() ? keyword(name) : Optional.of(positional.removeFirst());
    }

    Optional<Object> keyword(String name) {
        return Optional.ofNullable(named.remove(name));
    }

    Object get(String name, Object fallback) {
        return read(optional(name).orElse(fallback));
    }

    Object get(String name) {
        return read(optional(name).orElseThrow(() -> JinjaException.badValue("missing argument `" + name + "`")));
    }

    String string(String name) {
        return Py.string(get(name));
    }

    String string(String name, String fallback) {
        return Py.string(get(name, fallback));
    }

    long integer(String name, long fallback) {
        return Py.integer(get(name, fallback));
    }

    boolean flag(String name) {
        return Py.isTrue(get(name, false));
    }

    boolean keywordFlag(String name) {
        return Py.isTrue(read(keyword(name).orElse(false)));
    }

    List<Object> rest() {
        List<Object> rest = Py.list(positional.stream().map(this::read));
        positional.clear();
        return rest;
    }

    Map<String, Object> keywords() {
        Map<String, Object> keywords = new LinkedHashMap<>();
        named.forEach((name, value) -> keywords.put(name, read(value)));
        named.clear();
        return keywords;
    }

    Object read(Object value) {
        return Py.defined(evaluation.read(value));
    }

    /** Returns the result of the call after checking that every argument was used. */
    Object finish(Object result) {
        if (!positional.isEmpty()) {
            throw JinjaException.unsupported("this number of arguments");
        }
        if (!named.isEmpty()) {
            throw JinjaException.unsupported(
                    "the argument `" + named.keySet().iterator().next() + "`");
        }
        return evaluation.budget().charge(result);
    }
}
