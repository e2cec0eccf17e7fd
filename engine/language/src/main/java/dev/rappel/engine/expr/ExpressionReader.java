package dev.rappel.engine.expr;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.TypeNames;
import dev.rappel.engine.value.ValueType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compiles source text to a checked {@link Expression}, or reports diagnostics. */
final class ExpressionReader {
    private final NameScope scope;
    private final ValueType expected;
    private final DiagnosticCollector problems;
    private final SubexpressionSpans layout;

    ExpressionReader(
            String text, EmbeddedPosition place, NameScope scope, ValueType expected, DiagnosticCollector problems) {
        this.scope = scope;
        this.expected = expected;
        this.problems = problems;
        this.layout = new SubexpressionSpans(text, place);
    }

    Optional<Expression> read() {
        String text = layout.text();
        if (text.codePointCount(0, text.length()) > CelDialect.MAX_LENGTH) {
            return refused(error(ExpressionErrorCode.TOO_LARGE, "this expression is too long", layout.all())
                    .note("it has more than " + CelDialect.MAX_LENGTH + " characters")
                    .help("move parts of it into variables"));
        }
        if (layout.tokens().isEmpty()) {
            return refused(error(ExpressionErrorCode.EMPTY, "empty expression", layout.all())
                    .help("write a condition such as `size(hosts) > 1`, or `true`"));
        }
        try {
            CelValidationResult parsed = CelDialect.get().parse(text);
            return parsed.hasError() ? unreadable(parsed.getErrors()) : checked(parsed.getAst());
        } catch (StackOverflowError tooDeep) {
            return refused(error(ExpressionErrorCode.TOO_LARGE, "this expression is nested too deeply", layout.all())
                    .help("move parts of it into variables"));
        } catch (CelValidationException | CelEvaluationException unexpected) {
            return refused(error(ExpressionErrorCode.SYNTAX, "invalid expression", layout.all()));
        }
    }

    private Optional<Expression> checked(CelAbstractSyntaxTree parsed)
            throws CelValidationException, CelEvaluationException {
        Map<Long, Integer> positions = parsed.getSource().getPositionsMap();
        CelExpr root = parsed.getExpr();
        DiagnosticCollector found = new DiagnosticCollector();
        NameCheck names = new NameCheck(scope, layout, positions, found);
        names.visit(root);
        CelTypeConverter converter = new CelTypeConverter(names.selected());
        Map<String, CelType> types = new LinkedHashMap<>();
        names.unknown().forEach(name -> types.put(name, SimpleType.DYN));
        names.used().forEach((name, declared) -> types.put(name, converter.toCel(declared.type())));
        CelValidationResult result = CelDialect.get().check(parsed, types, converter.structs());
        if (result.hasError()) {
            CelErrorText errorText = new CelErrorText(scope, layout, positions, root);
            result.getErrors()
                    .forEach(issue -> errorText.of(issue, found.hasErrors()).ifPresent(found::add));
        }
        new LiteralCheck(scope, layout, positions, found).visit(root);
        problems.addAll(found);
        if (result.hasError() || found.hasErrors()) {
            if (!found.hasErrors()) {
                problems.add(error(ExpressionErrorCode.SYNTAX, "invalid expression", layout.all()));
            }
            return Optional.empty();
        }
        CelAbstractSyntaxTree ast = result.getAst();
        if (!fits(expected, ast.getResultType())) {
            return refused(wrongResult(ast.getResultType()));
        }
        return Optional.of(new CelExpression(
                layout,
                expected,
                names.used(),
                positions,
                root,
                CelDialect.get().program(ast)));
    }

    private static boolean fits(ValueType expected, CelType result) {
        return switch (expected) {
            case ValueType.Simple simple ->
                result.equals(SimpleType.DYN)
                        || simple == ValueType.Simple.ANY
                        || result.name().equals(CelTypeConverter.simple(simple).name());
            case ValueType.Choice _ ->
                result.equals(SimpleType.DYN) || result.name().equals("string");
            case ValueType.Secret secret -> fits(secret.of(), result);
            case ValueType.ListType _ ->
                result.equals(SimpleType.DYN) || result.name().equals("list");
            case ValueType.MapType _, ValueType.RecordType _ ->
                result.equals(SimpleType.DYN)
                        || result.name().equals("map")
                        || result.name().startsWith("@fields");
        };
    }

    private Diagnostic wrongResult(CelType result) {
        String words = CelTypeConverter.words(dev.cel.common.types.CelTypes.format(result));
        Diagnostic error = error(
                        ExpressionErrorCode.WRONG_RESULT,
                        "this expression must return " + TypeNames.name(expected) + ", but returns " + words,
                        layout.all())
                .label("returns " + words);
        if (expected != ValueType.Simple.BOOL) {
            return error;
        }
        if (result.kind() == CelKind.LIST || fits(new ValueType.MapType(ValueType.Simple.ANY), result)) {
            return error.help("test its size: `size(…) > 0`");
        }
        return switch (result.kind()) {
            case STRING -> error.help("add a comparison: `… == 'word'`, or `… != ''`");
            case INT, UINT, DOUBLE -> error.help("add a comparison: `… > 0`");
            default -> error;
        };
    }

    /**
     * Reports a parse error, preferring a hint about another language's syntax to the generic
     * message.
     */
    private Optional<Expression> unreadable(List<CelIssue> issues) {
        Optional<Diagnostic> unfinished = unfinished();
        List<Diagnostic> hints = unfinished.isPresent() ? List.of() : ExpressionHints.in(layout);
        if (!hints.isEmpty()) {
            hints.forEach(problems::add);
            return Optional.empty();
        }
        return refused(unfinished.orElseGet(() -> syntax(issues.getFirst())));
    }

    private Optional<Diagnostic> unfinished() {
        Deque<ExpressionToken> open = new ArrayDeque<>();
        for (ExpressionToken token : layout.tokens()) {
            if (!token.closed()) {
                return Optional.of(
                        error(ExpressionErrorCode.SYNTAX, "this string has no closing quote", layout.span(token)));
            }
            if (token.is("(") || token.is("[")) {
                open.push(token);
            } else if (token.is(")") || token.is("]")) {
                String opener = token.is(")") ? "(" : "[";
                if (open.isEmpty() || !open.peek().is(opener)) {
                    return Optional.of(
                            error(ExpressionErrorCode.SYNTAX, "unmatched `" + token.text() + "`", layout.span(token)));
                }
                open.pop();
            }
        }
        return Optional.ofNullable(open.peek())
                .map(token -> error(
                        ExpressionErrorCode.SYNTAX, "this `" + token.text() + "` is never closed", layout.span(token)));
    }

    private Diagnostic syntax(CelIssue issue) {
        String message = issue.getMessage();
        SubexpressionSpans.Range range = at(issue);
        SourceSpan span = layout.span(range);
        String word = layout.textOf(range);
        if (message.contains("reserved identifier")) {
            return error(ExpressionErrorCode.RESERVED_WORD, "`" + word + "` is a reserved word in CEL", span)
                    .help("rename the variable, for example to `the_" + word + "`");
        }
        if (message.contains("recursion") || message.contains("exceeded")) {
            return error(ExpressionErrorCode.TOO_LARGE, "this expression is nested too deeply", layout.all())
                    .help("move parts of it into variables");
        }
        if (message.contains("has() macro")) {
            return error(
                            ExpressionErrorCode.UNKNOWN_FUNCTION,
                            "the argument of `has` must be a field selection",
                            layout.span(layout.call(range)))
                    .help(
                            "write `has(object.field)`; for an optional variable, set a default in the play's `defaults` and test for that value");
        }
        if (message.startsWith("invalid int literal") || message.startsWith("invalid uint literal")) {
            return error(ExpressionErrorCode.SYNTAX, "this number is too large", span)
                    .note("the largest integer is 9223372036854775807");
        }
        if (range.from() >= layout.text().stripTrailing().length()) {
            return error(ExpressionErrorCode.SYNTAX, "unexpected end of expression", layout.all());
        }
        return error(ExpressionErrorCode.SYNTAX, "`" + word + "` is not allowed here", span);
    }

    private SubexpressionSpans.Range at(CelIssue issue) {
        int line = issue.getSourceLocation().getLine();
        int offset = 0;
        for (int i = 1; i < line; i++) {
            int next = layout.text().indexOf('\n', offset);
            offset = next < 0 ? offset : next + 1;
        }
        String text = layout.text();
        int before = text.codePointCount(0, offset);
        return layout.tokenRange(before + Math.max(issue.getSourceLocation().getColumn(), 0));
    }

    private static Diagnostic error(ExpressionErrorCode code, String title, SourceSpan span) {
        return Diagnostic.error(code, title, span);
    }

    private Optional<Expression> refused(Diagnostic diagnostic) {
        problems.add(diagnostic);
        return Optional.empty();
    }
}
