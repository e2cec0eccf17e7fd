package dev.rappel.engine.template;

import com.github.mustachejava.MustacheException;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.TypeNames;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * A compiled Mustache template whose variables and types have been checked. Immutable and
 * thread-safe.
 *
 * <p>Supports {@code {{name}}} with dotted names, {@code {{.}}}, sections {@code {{#name}}…} and
 * {@code {{^name}}…}, comments {@code {{! … }}}, and delimiter changes {@code {{=<% %>=}}} for
 * literal braces. {@code {{{name}}}} and {@code {{&name}}} are equivalent to {@code {{name}}},
 * because nothing is escaped. Partials are rejected so that a template can be checked on its own.
 *
 * <p>Where a non-string type is expected, a template that is a single {@code {{name}}} tag yields
 * the variable's value itself, so an argument can take a list from a variable. Where a string is
 * expected, the result is always a string.
 */
public final class Template {
    private final String text;
    private final EmbeddedPosition place;
    private final NameScope scope;
    private final boolean secret;
    private final SequencedMap<String, NameScope.Declared> names;
    private final Optional<TemplatePart.Name> single;
    private final MustacheRenderer renderer;

    private Template(
            String text,
            EmbeddedPosition place,
            NameScope scope,
            boolean secret,
            SequencedMap<String, NameScope.Declared> names,
            Optional<TemplatePart.Name> single,
            List<TemplatePart> parts) {
        this.text = text;
        this.place = place;
        this.scope = scope;
        this.secret = secret;
        this.names = Collections.unmodifiableSequencedMap(names);
        this.single = single;
        this.renderer = new MustacheRenderer(parts);
    }

    /**
     * Parses and checks a template. Never throws on invalid input.
     *
     * @param expected the required type; for a list or a mapping, the template must be a single tag
     * @param problems receives at least one error if the result is empty
     */
    public static Optional<Template> compile(
            YamlNode.Scalar scalar, NameScope scope, ValueType expected, DiagnosticCollector problems) {
        ValueType wanted = scalar.secret() ? new ValueType.Secret(expected) : expected;
        return compile(scalar.text(), EmbeddedPosition.of(scalar), scope, wanted, problems);
    }

    public static Optional<Template> compile(
            String text, EmbeddedPosition place, NameScope scope, ValueType expected, DiagnosticCollector problems) {
        DiagnosticCollector found = new DiagnosticCollector();
        List<TemplatePart> parts = new TemplateParser(text, place, found).parse();
        boolean parsed = !found.hasErrors();
        TemplateCheck check = new TemplateCheck(scope, place, found);
        Optional<TemplatePart.Name> single =
                TemplateCheck.open(expected) == ValueType.Simple.TEXT ? Optional.empty() : single(parts);
        if (single.isPresent()) {
            check.type(single.get()).ifPresent(type -> fits(single.get(), type, expected, place, found));
        } else {
            check.parts(parts);
            if (parsed) {
                mustBeOneTag(text, expected, place, found);
            }
        }
        problems.addAll(found);
        return found.hasErrors()
                ? Optional.empty()
                : Optional.of(new Template(
                        text, place, scope, expected instanceof ValueType.Secret, check.used(), single, parts));
    }

    private static Optional<TemplatePart.Name> single(List<TemplatePart> parts) {
        return parts.size() == 1 && parts.getFirst() instanceof TemplatePart.Value value
                ? Optional.of(value.name())
                : Optional.empty();
    }

    private static void fits(
            TemplatePart.Name name,
            ValueType type,
            ValueType expected,
            EmbeddedPosition place,
            DiagnosticCollector problems) {
        ValueType given = TemplateCheck.open(type);
        ValueType wanted = TemplateCheck.open(expected);
        boolean list = given instanceof ValueType.ListType;
        boolean table = given instanceof ValueType.MapType || given instanceof ValueType.RecordType;
        boolean fits = given == ValueType.Simple.ANY
                || switch (wanted) {
                    case ValueType.ListType _ -> list;
                    case ValueType.MapType _, ValueType.RecordType _ -> table;
                    case ValueType.Simple simple -> simple == ValueType.Simple.ANY || (!list && !table);
                    case ValueType.Choice _ -> !list && !table;
                    case ValueType.Secret _ -> true;
                };
        if (!fits) {
            Diagnostic error = Diagnostic.error(
                            TemplateErrorCode.WRONG_TYPE,
                            "`"
                                    + name.path()
                                    + "` is "
                                    + TypeNames.name(given)
                                    + ", but expected "
                                    + TypeNames.name(wanted),
                            place.span(name.from(), name.to()))
                    .label("this is " + TypeNames.name(given));
            problems.add(table && wanted instanceof ValueType.ListType ? error.help(JinjaHints.AS_LIST) : error);
        }
    }

    private static void mustBeOneTag(
            String text, ValueType expected, EmbeddedPosition place, DiagnosticCollector problems) {
        boolean structured = switch (TemplateCheck.open(expected)) {
            case ValueType.ListType _, ValueType.MapType _, ValueType.RecordType _ -> true;
            case ValueType.Simple _, ValueType.Choice _, ValueType.Secret _ -> false;
        };
        if (structured) {
            problems.add(Diagnostic.error(
                            TemplateErrorCode.WRONG_TYPE,
                            "a template that mixes text and tags cannot produce "
                                    + TypeNames.name(TemplateCheck.open(expected)),
                            place.span(0, text.length()))
                    .help("write a single `{{name}}` tag, or list the items individually"));
        }
    }

    /** Returns the template's source text. */
    public String text() {
        return text;
    }

    public SourceSpan span() {
        return place.span(0, text.length());
    }

    /** Returns the declared variables that the template references, in order of first use. */
    public SequencedSet<String> names() {
        return names.sequencedKeySet();
    }

    /**
     * Renders the template to a {@link Value.Text} or, for a single tag where no string is
     * expected, to the variable's value. The result is a {@link Value.Secret} if any input was.
     * Numbers and booleans are rendered as written: {@code 3.10} stays {@code 3.10}.
     */
    public EvaluationResult render(NameBindings bindings) {
        TemplateRendering rendering = new TemplateRendering(scope, bindings);
        try {
            Optional<Value> value = single.isPresent()
                    ? rendering.find(single.get(), List.of())
                    : Optional.of(new Value.Text(renderer.fill(rendering)));
            if (!rendering.unknown().isEmpty() || value.isEmpty()) {
                return new EvaluationResult.Unknown(rendering.unknown());
            }
            boolean hidden = secret
                    || rendering.secret()
                    || names.values().stream().anyMatch(n -> n.type() instanceof ValueType.Secret);
            return new EvaluationResult.Known(hidden ? new Value.Secret(value.get()) : value.get());
        } catch (RenderFailure failure) {
            return new EvaluationResult.Failed(
                    Diagnostic.error(failure.code(), failure.title(), place.span(failure.from(), failure.to()))
                            .help(failure.help()));
        } catch (MustacheException unexpected) {
            return new EvaluationResult.Failed(
                    Diagnostic.error(TemplateErrorCode.UNFIT_VALUE, "this template could not be rendered", span()));
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
