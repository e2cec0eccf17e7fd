package dev.rappel.engine.template;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.AnsibleVariableHints;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.TypeNames;
import dev.rappel.engine.value.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/** Resolves a template's variables and reports type mismatches. */
final class TemplateCheck {
    static final List<String> VERSION_PARTS = List.of("major", "minor", "patch");

    private final NameScope scope;
    private final EmbeddedPosition place;
    private final DiagnosticCollector problems;
    private final SequencedMap<String, NameScope.Declared> used = new LinkedHashMap<>();
    private final List<ValueType> items = new ArrayList<>();

    TemplateCheck(NameScope scope, EmbeddedPosition place, DiagnosticCollector problems) {
        this.scope = scope;
        this.place = place;
        this.problems = problems;
    }

    SequencedMap<String, NameScope.Declared> used() {
        return used;
    }

    void parts(List<TemplatePart> parts) {
        for (TemplatePart part : parts) {
            switch (part) {
                case TemplatePart.Literal _ -> {}
                case TemplatePart.Value value -> type(value.name()).ifPresent(t -> text(value.name(), t));
                case TemplatePart.Section section -> section(section);
            }
        }
    }

    private void section(TemplatePart.Section section) {
        ValueType type = type(section.name()).map(TemplateCheck::open).orElse(ValueType.Simple.ANY);
        Optional<ValueType> item = switch (type) {
            case ValueType.Simple simple ->
                switch (simple) {
                    case BOOL, NOTHING -> Optional.empty();
                    case ANY -> Optional.of(ValueType.Simple.ANY);
                    default -> {
                        notASection(section.name(), type);
                        yield Optional.of(ValueType.Simple.ANY);
                    }
                };
            case ValueType.Choice _ -> {
                notASection(section.name(), type);
                yield Optional.of(ValueType.Simple.ANY);
            }
            case ValueType.ListType list -> Optional.of(list.of());
            case ValueType.MapType _, ValueType.RecordType _ -> Optional.of(type);
            case ValueType.Secret secret -> Optional.of(secret.of());
        };
        boolean inner = item.isPresent() && !section.inverted();
        item.filter(_ -> inner).ifPresent(items::add);
        parts(section.parts());
        if (inner) {
            items.removeLast();
        }
    }

    private void notASection(TemplatePart.Name name, ValueType type) {
        problems.add(error(TemplateErrorCode.NOT_A_SECTION, "`" + name.path() + "` cannot be used as a section", name)
                .label("this is " + TypeNames.name(type))
                .note("a section needs a list, a mapping or a boolean")
                .help("move the test to the task's `when`, or use a boolean variable"));
    }

    private void text(TemplatePart.Name name, ValueType type) {
        Optional<String> help = switch (open(type)) {
            case ValueType.ListType _ ->
                Optional.of("iterate over it: `{{#" + name.path() + "}}{{.}} {{/" + name.path() + "}}`");
            case ValueType.MapType _ -> Optional.of("select one of its values: `" + name.path() + ".…`");
            case ValueType.RecordType fields ->
                Optional.of("select one of its fields: `"
                        + String.join(
                                "`, `",
                                fields.fields().keySet().stream()
                                        .map(f -> name.isItem() ? f : name.path() + "." + f)
                                        .toList())
                        + "`");
            case ValueType.Simple simple when simple == ValueType.Simple.NOTHING -> Optional.of("give it a value");
            case ValueType.Simple _, ValueType.Choice _, ValueType.Secret _ -> Optional.empty();
        };
        help.ifPresent(h -> problems.add(
                error(TemplateErrorCode.NOT_TEXT, "`" + name.path() + "` cannot be rendered as a string", name)
                        .label("this is " + TypeNames.name(open(type)))
                        .help(h)));
    }

    /** Returns the type of a name in the current section; empty if an error was reported. */
    Optional<ValueType> type(TemplatePart.Name name) {
        if (!TemplateParser.isName(name.path())) {
            return Optional.empty();
        }
        if (name.isItem()) {
            if (items.isEmpty()) {
                problems.add(error(
                                TemplateErrorCode.UNKNOWN_NAME,
                                "`.` refers to the current item, but there is no enclosing list section",
                                name)
                        .help("write it inside `{{#list}}…{{/list}}`"));
                return Optional.empty();
            }
            return Optional.of(items.getLast());
        }
        List<String> words = name.words();
        boolean maybeItemField = false;
        for (ValueType item : items.reversed()) {
            switch (open(item)) {
                case ValueType.RecordType fields -> {
                    Optional<ValueType> field =
                            Optional.ofNullable(fields.fields().get(words.getFirst()));
                    if (field.isPresent()) {
                        return maybeItemField
                                ? Optional.of(ValueType.Simple.ANY)
                                : walk(name, field.get(), words.subList(1, words.size()));
                    }
                    maybeItemField |= fields.open();
                }
                case ValueType.MapType _ -> maybeItemField = true;
                case ValueType.Simple simple -> maybeItemField |= simple == ValueType.Simple.ANY;
                case ValueType.ListType _, ValueType.Choice _, ValueType.Secret _ -> {}
            }
        }
        Optional<NameScope.Resolved> reached = scope.resolve(name.path());
        if (reached.isPresent()) {
            used.put(reached.get().declared().name(), reached.get().declared());
            return maybeItemField
                    ? Optional.of(ValueType.Simple.ANY)
                    : walk(name, reached.get().declared().type(), reached.get().fields());
        }
        if (maybeItemField) {
            return Optional.of(ValueType.Simple.ANY);
        }
        unknown(name, words);
        return Optional.empty();
    }

    private void unknown(TemplatePart.Name name, List<String> words) {
        Set<String> known = new TreeSet<>(scope.names());
        for (ValueType item : items) {
            if (open(item) instanceof ValueType.RecordType fields) {
                known.addAll(fields.fields().keySet());
            }
        }
        Diagnostic error = error(
                        TemplateErrorCode.UNKNOWN_NAME,
                        scope.isNamespace(words.getFirst()) && words.size() == 1
                                ? "`" + name.path() + "` is a namespace, not a variable"
                                : "undefined variable `" + name.path() + "`",
                        name)
                .label("not declared");
        Optional<String> instead = AnsibleVariableHints.hintFor(words.getFirst());
        if (instead.isPresent()) {
            problems.add(error.help(instead.get()));
            return;
        }
        if (known.contains(name.path())) {
            problems.add(error.note("a dot selects a field, so a key that contains dots cannot be referenced")
                    .help("use a list, `- {name: a.b, value: 1}`, and iterate over it: `{{#list}}{{name}} ="
                            + " {{value}}{{/list}}`"));
            return;
        }
        Optional<String> guess =
                DidYouMean.closest(name.path(), known).or(() -> DidYouMean.closest(words.getFirst(), known));
        if (guess.isPresent()) {
            problems.add(error.help("did you mean `" + guess.get() + "`?"));
            return;
        }
        List<String> inside =
                known.stream().filter(n -> n.startsWith(words.getFirst() + ".")).toList();
        problems.add(
                inside.isEmpty()
                        ? error.help(AnsibleVariableHints.insteadOfFact(words.getFirst())
                                .orElse("declare it under `vars`, or pass it with `-e`"))
                        : error.help("available: `" + String.join("`, `", inside) + "`"));
    }

    private Optional<ValueType> walk(TemplatePart.Name name, ValueType start, List<String> fields) {
        ValueType type = start;
        boolean secret = start instanceof ValueType.Secret;
        for (String field : fields) {
            Optional<ValueType> next = step(open(type), field);
            if (next.isEmpty()) {
                unknownField(name, open(type), field);
                return Optional.empty();
            }
            type = next.get();
            secret |= type instanceof ValueType.Secret;
        }
        return Optional.of(secret ? new ValueType.Secret(open(type)) : type);
    }

    private static Optional<ValueType> step(ValueType type, String field) {
        return switch (type) {
            case ValueType.RecordType fields ->
                Optional.ofNullable(fields.fields().get(field))
                        .or(() -> fields.open() ? Optional.of(ValueType.Simple.ANY) : Optional.empty());
            case ValueType.MapType table -> Optional.of(table.of());
            case ValueType.Simple simple ->
                switch (simple) {
                    case ANY -> Optional.of(simple);
                    case VERSION ->
                        VERSION_PARTS.contains(field) ? Optional.of(ValueType.Simple.INT) : Optional.empty();
                    default -> Optional.empty();
                };
            case ValueType.ListType _, ValueType.Choice _, ValueType.Secret _ -> Optional.empty();
        };
    }

    private void unknownField(TemplatePart.Name name, ValueType type, String field) {
        if (!(type instanceof ValueType.RecordType fields)) {
            Diagnostic error = error(
                    TemplateErrorCode.UNKNOWN_FIELD, TypeNames.name(type) + " has no field `" + field + "`", name);
            problems.add(type instanceof ValueType.ListType ? error.help(JinjaHints.THROUGH_LIST) : error);
            return;
        }
        problems.add(error(TemplateErrorCode.UNKNOWN_FIELD, "unknown field `" + field + "`", name)
                .help(DidYouMean.closest(field, fields.fields().keySet())
                        .map(f -> "did you mean `" + f + "`?")
                        .orElse("available fields: `"
                                + String.join("`, `", fields.fields().keySet())
                                + "`")));
    }

    /** Unwraps a secret type. */
    static ValueType open(ValueType type) {
        return type instanceof ValueType.Secret secret ? open(secret.of()) : type;
    }

    private Diagnostic error(TemplateErrorCode code, String title, TemplatePart.Name name) {
        SourceSpan span = place.span(name.from(), name.to());
        return Diagnostic.error(code, title, span);
    }
}
