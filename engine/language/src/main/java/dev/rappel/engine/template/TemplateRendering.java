package dev.rappel.engine.template;

import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;

/**
 * Resolves variables while a template is rendered once, and tracks which of them were secret or unknown. An unknown
 * value renders as an empty string and makes the overall result unknown.
 */
final class TemplateRendering {
    private static final int MAX_ITERATIONS = 5_000_000;
    private static final int MAX_OUTPUT = 16 << 20;

    private final NameScope scope;
    private final NameBindings bindings;
    private final SequencedSet<String> unknown = new TreeSet<>();
    private boolean secret;
    private long iterations;
    private long inserted;

    TemplateRendering(NameScope scope, NameBindings bindings) {
        this.scope = scope;
        this.bindings = bindings;
    }

    SequencedSet<String> unknown() {
        return unknown;
    }

    boolean secret() {
        return secret;
    }

    /**
     * Resolves a name; empty if its value is not yet known.
     *
     * @param items the current items of the enclosing sections, outermost first
     */
    Optional<Value> find(TemplatePart.Name name, List<Value> items) {
        if (name.isItem()) {
            return Optional.of(opened(items.getLast()));
        }
        Optional<Value> item = item(name, items);
        if (item.isPresent()) {
            return Optional.of(walk(name, item.get(), name.words()));
        }
        NameScope.Resolved reached = scope.resolve(name.path())
                .orElseThrow(() -> new RenderFailure(
                        TemplateErrorCode.NO_VALUE,
                        name,
                        "there is no `" + name.path() + "` here",
                        "the items of this section have no such field"));
        String declared = reached.declared().name();
        return switch (bindings.find(declared)) {
            case NameBindings.Known(Value value) -> Optional.of(walk(name, value, reached.fields()));
            case NameBindings.Unknown() -> {
                unknown.add(declared);
                yield Optional.empty();
            }
            case NameBindings.Absent() ->
                throw new RenderFailure(
                        TemplateErrorCode.NO_VALUE,
                        name,
                        "`" + declared + "` has no value here",
                        "define it for this host, or for all hosts in the play's `defaults`");
        };
    }

    /**
     * Resolves a section's condition. Unlike in {@link #find}, a field that is missing from the current item is
     * treated as false.
     */
    Optional<Value> condition(TemplatePart.Name name, List<Value> items) {
        boolean others = !name.isItem()
                && scope.resolve(name.path()).isEmpty()
                && item(name, items).isEmpty();
        return others ? Optional.of(new Value.Bool(false)) : find(name, items);
    }

    /** Returns the innermost item that has the name's first component as a field. */
    private Optional<Value> item(TemplatePart.Name name, List<Value> items) {
        for (Value item : items.reversed()) {
            if (opened(item) instanceof Value.MapValue fields
                    && fields.fields().containsKey(name.words().getFirst())) {
                return Optional.of(fields);
            }
        }
        return Optional.empty();
    }

    private Value walk(TemplatePart.Name name, Value start, List<String> fields) {
        Value value = opened(start);
        for (String field : fields) {
            Value around = value;
            value = opened(field(value, field).orElseThrow(() -> missing(name, field, around)));
        }
        return value;
    }

    private static RenderFailure missing(TemplatePart.Name name, String field, Value around) {
        String first = name.words().getFirst();
        boolean skipped = around instanceof Value.MapValue(var fields)
                && fields.get("skipped") instanceof Value.Bool(boolean truth, String _)
                && truth;
        return skipped
                ? new RenderFailure(
                        TemplateErrorCode.NO_VALUE,
                        name,
                        "there is no `" + name.path() + "`: the task that registers it was skipped",
                        "add a condition: `when: \"!" + first + ".skipped\"`")
                : new RenderFailure(
                        TemplateErrorCode.NO_VALUE,
                        name,
                        "there is no field `" + field + "` in `" + name.path() + "`",
                        "check the value of `" + first + "`");
    }

    private static Optional<Value> field(Value value, String field) {
        return switch (value) {
            case Value.MapValue fields -> Optional.ofNullable(fields.fields().get(field));
            case Value.Scalar scalar
            when TemplateCheck.VERSION_PARTS.contains(field) ->
                VersionNumber.parse(scalar.written()).map(v -> part(v, field));
            default -> Optional.empty();
        };
    }

    private static Value part(VersionNumber version, String part) {
        return new Value.Int(
                switch (part) {
                    case "major" -> version.major();
                    case "minor" -> version.minor();
                    default -> version.patch();
                });
    }

    /** Unwraps a secret and marks the result as secret. */
    private Value opened(Value value) {
        if (value instanceof Value.Secret hidden) {
            secret = true;
            return hidden.reveal();
        }
        return value;
    }

    String text(TemplatePart.Name name, Value value) {
        return switch (opened(value)) {
            case Value.Scalar scalar -> counted(name, scalar.written());
            case Value.Nothing _ ->
                throw new RenderFailure(
                        TemplateErrorCode.NO_VALUE,
                        name,
                        "`" + name.path() + "` is null",
                        "give it a value; use `''` for an empty string");
            case Value.ListValue _ -> throw notText(name, "a list");
            case Value.MapValue _ -> throw notText(name, "a mapping");
            case Value.Secret inner -> text(name, inner);
        };
    }

    /** Variables that repeat each other grow exponentially without any section. */
    private String counted(TemplatePart.Name name, String text) {
        inserted += text.length();
        // One large value is the user's own, however large it is.
        if (inserted > MAX_OUTPUT && inserted > text.length()) {
            throw new RenderFailure(
                    TemplateErrorCode.UNFIT_VALUE,
                    name,
                    "the template's output exceeds " + QuantityText.bytes(MAX_OUTPUT),
                    "check the variables that `" + name.path() + "` repeats");
        }
        return text;
    }

    private static RenderFailure notText(TemplatePart.Name name, String kind) {
        return new RenderFailure(
                TemplateErrorCode.UNFIT_VALUE,
                name,
                "`" + name.path() + "` is " + kind + " and cannot be rendered as a string",
                "iterate over it with a section");
    }

    /**
     * Returns one entry per iteration of a section. A true boolean yields one iteration without an
     * item.
     */
    List<Optional<Value>> iterations(TemplatePart.Name name, Value value) {
        return switch (opened(value)) {
            case Value.Bool bool -> bool.truth() ? List.of(Optional.empty()) : List.of();
            case Value.Nothing _ -> List.of();
            case Value.ListValue items -> {
                List<Optional<Value>> all = new ArrayList<>();
                items.items().forEach(item -> all.add(Optional.of(item)));
                yield Collections.unmodifiableList(all);
            }
            case Value.MapValue fields -> fields.fields().isEmpty() ? List.of() : List.of(Optional.of(fields));
            case Value.Scalar _ ->
                throw new RenderFailure(
                        TemplateErrorCode.UNFIT_VALUE,
                        name,
                        "`" + name.path() + "` cannot be used as a section",
                        "a section needs a list, a mapping or a boolean");
            case Value.Secret inner -> iterations(name, inner);
        };
    }

    /** @param written the length of the output so far */
    void countIteration(TemplatePart.Name section, int written) {
        if (++iterations > MAX_ITERATIONS || written > MAX_OUTPUT) {
            throw new RenderFailure(
                    TemplateErrorCode.UNFIT_VALUE,
                    section,
                    written > MAX_OUTPUT
                            ? "the template's output exceeds " + QuantityText.bytes(MAX_OUTPUT)
                            : "the template's sections run more than " + MAX_ITERATIONS + " times",
                    "nested sections multiply; check their lists");
        }
    }
}
