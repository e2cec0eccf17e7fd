package dev.rappel.ansible.jinja;

import java.util.List;
import dev.rappel.engine.text.Diagnostic;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.Value;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** A compiled template, expression or condition with the semantics of ansible-core 2.19. It is thread-safe. */
public final class JinjaTemplate {
    /** Where the text comes from, which decides how it is parsed and what it returns. */
    public enum Kind {
        /** An expression without braces. */
        EXPRESSION,
        /** An expression without braces whose result must be a boolean. */
        CONDITION,
        /** A string in a playbook. A single output keeps its type. */
        STRING,
        /** A template file, whose result is always text. */
        FILE
    }

    private final Kind kind;
    private final SourceSpan span;
    private final Function<Scope, Object> body;
    private final Set<String> names;
    private final List<Diagnostic> unsupported;
    private final int trailingNewlines;
    private final boolean hasHeader;

    private JinjaTemplate(Kind kind, String text, EmbeddedPosition position) {
        this.kind = kind;
        span = position.span(0, text.length());
        trailingNewlines = trailingNewlines(text);
        hasHeader = text.startsWith(Lexer.HEADER);
        Lexer lexer = new Lexer(text, position);
        boolean template = kind == Kind.STRING || kind == Kind.FILE;
        Tokens tokens = new Tokens(template ? lexer.template(kind == Kind.STRING) : lexer.expression());
        ExpressionParser expressions = new ExpressionParser(tokens);
        if (template) {
            StatementParser.Statement block = new StatementParser(tokens, expressions, hasHeader).template();
            body = scope -> Output.capture(block, scope);
        } else {
            body = expressions.expression()::select;
            tokens.expect(Token.Kind.END);
        }
        names = expressions.freeNames();
unsupported = List.copyOf(expressions.unsupported);
    }

    /** Compiles the text, or reports its first error. */
    public static Optional<JinjaTemplate> compile(
            Kind kind, String text, EmbeddedPosition position, DiagnosticCollector problems) {
        try {
            return Optional.of(new JinjaTemplate(kind, text, position));
        } catch (JinjaException e) {
            problems.add(e.toDiagnostic(position.span(0, text.length()), false));
            return Optional.empty();
        }
    }

    /** Returns the variables that may be read by name, sorted. Includes and lookups can read others. */
    public Set<String> names() {
        return names;
    }

    /** Whether Ansible would template this string. */
    public static boolean isTemplate(String text) {
        return text.startsWith(Lexer.HEADER) || text.contains("{{") || text.contains("{%") || text.contains("{#");
    }

    /** Returns the filters, tests, lookups and statements that fail if an evaluation reaches them. */
    public List<Diagnostic> unsupported() {
        return unsupported;
    }

    /** Returns the error for an {@link Binding.Undefined} result. */
    public Diagnostic undefined(String name) {
        return Diagnostic.error(JinjaErrorCode.UNDEFINED, "`" + name + "` is undefined", span);
    }

    public Binding evaluate(JinjaContext context) {
        return evaluate(new Evaluation(context, false));
    }

    Binding evaluate(Evaluation evaluation) {
        try {
            Object result = body.apply(new Scope(evaluation));
            if (result instanceof Py.Undefined undefined) {
                return new Binding.Undefined(undefined.name());
            }
            if (result == Py.Constant.OMIT && kind != Kind.CONDITION && kind != Kind.FILE) {
                return new Binding.Omitted();
            }
            if (result instanceof Binding lazy && kind != Kind.CONDITION && kind != Kind.FILE) {
                return lazy;
            }
            evaluation.budget().charge(result);
            Value value = Evaluation.export(finish(evaluation.reveal(result), evaluation));
            return new Binding.Known(evaluation.hasReadSecret() ? new Value.Secret(value) : value);
        } catch (JinjaException e) {
            return new Binding.Failed(e.toDiagnostic(span, evaluation.hasReadSecret()));
        } catch (Evaluation.Abort e) {
            return e.result;
        }
    }

    Object include(Scope scope) {
        if (hasHeader) {
            throw JinjaException.unsupported("a `#jinja2:` header in an included template");
        }
        return body.apply(scope);
    }

    private Object finish(Object result, Evaluation evaluation) {
        return switch (kind) {
            case EXPRESSION -> result;
            case CONDITION -> {
                Object value = Py.defined(evaluation.read(result));
                if (!(value instanceof Boolean)) {
                    throw JinjaException.badValue("a condition must be a boolean, not " + Py.type(value));
                }
                yield value;
            }
            case FILE -> {
                String text = Output.print(Py.defined(result), evaluation);
                yield result instanceof String || result instanceof Value.Text ? restoreNewlines(text) : text;
            }
            case STRING ->
                switch (result) {
                    case String text -> restoreNewlines(text);
                    case Value.Text text -> restoreNewlines(text.text());
                    default -> result;
                };
        };
    }

    private String restoreNewlines(String text) {
        return text + "\n".repeat(Math.max(0, trailingNewlines - trailingNewlines(text)));
    }

    private static int trailingNewlines(String text) {
        return text.length() - Strings.strip(text, c -> c == '\n', false, true).length();
    }
}
