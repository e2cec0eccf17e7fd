package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.text.SourceSpan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments of a call, consumed in the order of the parameters. Any that are left over are an error. */
public final class Arguments {
    /** An argument whose evaluation failed. It is an error only if the filter uses it. */
    public record Deferred(RuntimeException error) {}

    private final List<Object> positional;
    private final Map<String, Object> named = new LinkedHashMap<>();
    private final Evaluation evaluation;
    private final SourceSpan span;

    public Arguments(List<Object> positional, Map<String, Object> named, Evaluation evaluation, SourceSpan span) {
        this.positional = Py.list(positional.stream().map(evaluation::share));
        named.forEach((name, value) -> this.named.put(name, evaluation.share(value)));
        this.evaluation = evaluation;
        this.span = span;
    }

    /** Returns the arguments for another call at the same position. */
    public Arguments with(List<Object> otherPositional, Map<String, Object> otherNamed) {
        return new Arguments(otherPositional, otherNamed, evaluation, span);
    }

    /** Returns the arguments that are left, for a second attempt at the call. */
    public Arguments copy() {
        return with(positional, named);
    }

    public SourceSpan span() {
        return span;
    }

    public Evaluation evaluation() {
        return evaluation;
    }

    /** Takes the next argument without converting it; it may be undefined. */
    public Optional<Object> optional(String name) {
        return positional.isEmpty() ? keyword(name) : Optional.of(positional.removeFirst());
    }

    public Optional<Object> keyword(String name) {
        return Optional.ofNullable(named.remove(name));
    }

    public Object get(String name, Object fallback) {
        return read(optional(name).orElse(fallback));
    }

    public Object get(String name) {
        return read(optional(name).orElseThrow(() -> JinjaException.badValue("missing argument `" + name + "`")));
    }

    public String string(String name) {
        return Py.string(get(name));
    }

    public String string(String name, String fallback) {
        return Py.string(get(name, fallback));
    }

    public long integer(String name, long fallback) {
        return Py.integer(get(name, fallback));
    }

    public boolean flag(String name) {
        return Py.isTrue(get(name, false));
    }

    public Object keyword(String name, Object fallback) {
        return read(keyword(name).orElse(fallback));
    }

    public boolean keywordFlag(String name) {
        return Py.isTrue(keyword(name, false));
    }

    public List<Object> rest() {
        List<Object> rest = Py.list(positional.stream().map(this::read));
        positional.clear();
        return rest;
    }

    public Map<String, Object> keywords() {
        Map<String, Object> keywords = new LinkedHashMap<>();
        named.forEach((name, value) -> keywords.put(name, read(value)));
        named.clear();
        return keywords;
    }

    public void discard() {
        positional.clear();
        named.clear();
    }

    public Object read(Object value) {
        return Py.defined(evaluation.read(raise(value)));
    }

    private static Object raise(Object value) {
        if (value instanceof Deferred deferred) {
            throw deferred.error();
        }
        return value;
    }

    /** Makes the call. As in Ansible, a call that uses an undefined value returns it instead of failing. */
    public Object invoke(Py.Callable callable) {
        try {
            Object result = raise(callable.call(this));
            requireAllUsed();
            return evaluation.budget().charge(evaluation.share(result));
        } catch (JinjaException e) {
            return e.undefined().filter(_ -> !evaluation.isLenient()).orElseThrow(e::deferrable);
        }
    }

    private void requireAllUsed() {
        if (!positional.isEmpty()) {
            throw JinjaException.unimplemented("this number of arguments");
        }
        if (!named.isEmpty()) {
            throw JinjaException.unimplemented(
                    "the argument `" + named.keySet().iterator().next() + "`");
        }
    }
}
