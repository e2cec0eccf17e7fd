package dev.rappel.engine.expr;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Hints for expressions written in Ansible, Jinja, Python or shell syntax. Consulted only after a
 * syntax error or an unknown name.
 */
final class ExpressionHints {
    private static final Map<String, String> NAMES = Map.of(
            "True", "true",
            "False", "false",
            "TRUE", "true",
            "FALSE", "false",
            "None", "null",
            "none", "null",
            "nil", "null",
            "yes", "true",
            "no", "false");

    private static final Map<String, String> FUNCTIONS = Map.ofEntries(
            Map.entry("startswith", "`text.startsWith('…')`"),
            Map.entry("endswith", "`text.endsWith('…')`"),
            Map.entry("starts_with", "`text.startsWith('…')`"),
            Map.entry("ends_with", "`text.endsWith('…')`"),
            Map.entry("hasPrefix", "`text.startsWith('…')`"),
            Map.entry("not", "`!(…)`"),
            Map.entry("len", "`size(…)`"),
            Map.entry("length", "`size(…)`"),
            Map.entry("count", "`size(…)`"),
            Map.entry("str", "`string(…)`"),
            Map.entry("float", "`double(…)`"),
            Map.entry("any", "`list.exists(x, …)`"),
            Map.entry("some", "`list.exists(x, …)`"),
            Map.entry("includes", "`x in list`"),
            Map.entry("match", "`text.matches('regular expression')`"),
            Map.entry("search", "`text.matches('regular expression')`"),
            Map.entry("find", "`text.contains('…')`"),
            Map.entry("get", "`has(object.field) ? object.field : 'otherwise'`"),
            Map.entry("semver", "`version('…')`"),
            Map.entry("lower", "`text.matches('(?i)…')`, which ignores case"),
            Map.entry("upper", "`text.matches('(?i)…')`, which ignores case"),
            Map.entry("trim", "`text.matches('\\\\s*…\\\\s*')`"),
            Map.entry("strip", "`text.matches('\\\\s*…\\\\s*')`"),
            Map.entry("lookup", "a variable instead: expressions cannot read files"));

    private static final Map<String, String> FILTERS = Map.ofEntries(
            Map.entry("length", "`size(…)`"),
            Map.entry("count", "`size(…)`"),
            Map.entry("int", "`int(…)`"),
            Map.entry("float", "`double(…)`"),
            Map.entry("string", "`string(…)`"),
            Map.entry("bool", "`bool(…)`"),
            Map.entry("default", "`has(object.field) ? object.field : 'otherwise'`"),
            Map.entry("d", "`has(object.field) ? object.field : 'otherwise'`"),
            Map.entry("version", "`version(…) >= version('3.6')`"),
            Map.entry("version_compare", "`version(…) >= version('3.6')`"),
            Map.entry("select", "`list.filter(x, …)`"),
            Map.entry("selectattr", "`list.filter(x, x.field == …)`"),
            Map.entry("rejectattr", "`list.filter(x, x.field != …)`"),
            Map.entry("map", "`list.map(x, x.field)`"),
            Map.entry("first", "`list[0]`"),
            Map.entry("last", "`list[size(list) - 1]`"));

    private static final Map<String, String> TESTS = Map.ofEntries(
            Map.entry("defined", "`has(object.field)`"),
            Map.entry("undefined", "`!has(object.field)`"),
            Map.entry("none", "`thing == null`"),
            Map.entry("true", "the name alone"),
            Map.entry("false", "`!name`"),
            Map.entry("version", "`version(…) >= version('3.6')`"),
            Map.entry("match", "`text.matches('^…')`"),
            Map.entry("search", "`text.matches('…')`"),
            Map.entry("succeeded", "a check of the result, such as `result.rc == 0`"),
            Map.entry("success", "a check of the result, such as `result.rc == 0`"),
            Map.entry("failed", "a check of the result, such as `result.rc != 0`"),
            Map.entry("changed", "a check of the result, such as `result.changed`"),
            Map.entry("skipped", "a check of the result's field"),
            Map.entry("in", "`a in b`"));

    private static final String USE_DEFAULTS = "give the variable a default in the play's `defaults`";

    private ExpressionHints() {}

    /**
     * Returns the hint for an undeclared name that is a literal in another language, such as Python's {@code True}.
     */
    static Optional<Diagnostic> name(String name, SourceSpan span) {
        return Optional.ofNullable(NAMES.get(name))
                .map(replacement -> error("`" + name + "` is not a CEL keyword", span, "write `" + replacement + "`"));
    }

    /** Returns the hint for a function from another language. */
    static Optional<Diagnostic> function(String name, SourceSpan span) {
        return Optional.ofNullable(FUNCTIONS.get(name))
                .map(replacement -> error("`" + name + "` is not a CEL function", span, "write " + replacement));
    }

    /** Returns a hint for each construct from another language in an expression that failed to parse. */
    static List<Diagnostic> in(SubexpressionSpans layout) {
        List<Diagnostic> found = new ArrayList<>();
        List<ExpressionToken> tokens = layout.tokens();
        for (int i = 0; i < tokens.size(); i++) {
            ExpressionToken token = tokens.get(i);
            Optional<ExpressionToken> next = i + 1 < tokens.size() ? Optional.of(tokens.get(i + 1)) : Optional.empty();
            Optional<ExpressionToken> before = i > 0 ? Optional.of(tokens.get(i - 1)) : Optional.empty();
            if (before.filter(b -> b.is(".")).isEmpty()) {
                at(layout, token, next, before).ifPresent(found::add);
            }
        }
        return found;
    }

    private static Optional<Diagnostic> at(
            SubexpressionSpans layout,
            ExpressionToken token,
            Optional<ExpressionToken> next,
            Optional<ExpressionToken> before) {
        if (token.kind() == ExpressionToken.Kind.TEXT) {
            return Optional.empty();
        }
        SourceSpan span = layout.span(token);
        return switch (token.text()) {
            case "{{" ->
                found("a condition needs no braces", span, "remove the braces: this value is already an expression");
            case "{%", "%}" -> found("this is Jinja, but conditions are written in CEL", span, "write `a ? b : c`");
            case "and" -> found("`and` is not a CEL keyword", span, "write `&&`");
            case "or" -> found("`or` is not a CEL keyword", span, "write `||`");
            case "not" ->
                before.filter(b -> b.is("is")).isPresent()
                        ? Optional.empty()
                        : next.filter(n -> n.is("in")).isPresent()
                                ? found(
                                        "`not in` is not CEL",
                                        layout.span(range(token, next.orElse(token))),
                                        "write `!(a in b)`")
                                : found("`not` is not a CEL keyword", span, "write `!`");
            case "is" -> test(layout, token);
            case "if", "else" ->
                token.is("else")
                        ? Optional.empty()
                        : found("`if` is not a CEL keyword", span, "write `condition ? a : b`");
            case "=" -> found("a single `=` is not a comparison", span, "write `==`");
            case "===" -> found("`===` is not CEL", span, "write `==`");
            case "<>" -> found("`<>` is not CEL", span, "write `!=`");
            case "**" -> found("`**` is not CEL", span, "multiply: `x * x`");
            case "&" -> found("a single `&` is not CEL", span, "write `&&`");
            case "~" -> found("`~` is not CEL", span, "concatenate strings with `+`");
            case "|" -> filter(span, next, nameBefore(layout, token).isPresent());
            case "“", "”", "„", "‘", "’" -> found("typographic quotes are not valid in CEL", span, "write `'` or `\"`");
            default -> Optional.empty();
        };
    }

    private static Optional<Diagnostic> test(SubexpressionSpans layout, ExpressionToken is) {
        List<ExpressionToken> tokens = layout.tokens();
        int at = tokens.indexOf(is) + 1;
        boolean not = at < tokens.size() && tokens.get(at).is("not");
        if (not) {
            at++;
        }
        if (at >= tokens.size()) {
            return Optional.empty();
        }
        ExpressionToken test = tokens.get(at);
        boolean defined = test.is("defined");
        Optional<String> name = nameBefore(layout, is);
        if ((defined || test.is("undefined")) && name.isPresent()) {
            return found(
                    "`is " + (not ? "not " : "") + test.text() + "` is Jinja, not CEL",
                    layout.span(range(is, test)),
                    USE_DEFAULTS
                            + ", such as `''`, and write `"
                            + name.get()
                            + (defined == not ? " == ''`" : " != ''`")
                            + "; for a number, use an otherwise unused value such as `0`");
        }
        String replacement = TESTS.getOrDefault(test.text(), "a comparison with `==`, `<`, `in` …");
        return found(
                "`is " + (not ? "not " : "") + test.text() + "` is Jinja, not CEL",
                layout.span(range(is, test)),
                not ? "write `!(…)` around " + replacement : "write " + replacement);
    }

    /** Returns the variable name that precedes a token, or empty if that name is a field rather than a variable. */
    private static Optional<String> nameBefore(SubexpressionSpans layout, ExpressionToken token) {
        List<ExpressionToken> before =
                layout.tokens().subList(0, layout.tokens().indexOf(token));
        boolean field = before.size() > 1 && before.get(before.size() - 2).is(".");
        return before.isEmpty() || field || before.getLast().kind() != ExpressionToken.Kind.WORD
                ? Optional.empty()
                : Optional.of(before.getLast().text());
    }

    private static Optional<Diagnostic> filter(SourceSpan span, Optional<ExpressionToken> next, boolean ofName) {
        if (ofName && next.filter(n -> n.is("default") || n.is("d")).isPresent()) {
            return found("filters with `|` are Jinja, not CEL", span, USE_DEFAULTS);
        }
        Optional<String> replacement = next.map(ExpressionToken::text).map(FILTERS::get);
        return found(
                "filters with `|` are Jinja, not CEL",
                span,
                replacement
                        .map(h -> "write " + h)
                        .orElse("for \"or\" write `||`; CEL has functions instead of filters"));
    }

    private static SubexpressionSpans.Range range(ExpressionToken first, ExpressionToken last) {
        return new SubexpressionSpans.Range(first.from(), last.to());
    }

    private static Optional<Diagnostic> found(String title, SourceSpan span, String help) {
        return Optional.of(error(title, span, help));
    }

    private static Diagnostic error(String title, SourceSpan span, String help) {
        return Diagnostic.error(ExpressionErrorCode.NOT_CEL, title, span).help(help);
    }
}
