package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Loop;
import dev.rappel.ansible.jinja.runtime.Members;
import dev.rappel.ansible.jinja.runtime.Output;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Scope;
import dev.rappel.ansible.jinja.runtime.Statement;
import dev.rappel.ansible.jinja.runtime.Syntax;
import dev.rappel.engine.text.SourceSpan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Compiles text and statements. */
final class StatementParser {
    /** The local variable for the output of a filtered body; templates cannot spell it. */
    private static final String CAPTURED = "<body>";

    private final Tokens tokens;
    private final References references;
    private final ExpressionParser expressions;
    private final IncludeParser includes;

    StatementParser(Tokens tokens, References references, Syntax syntax) {
        this.tokens = tokens;
        this.references = references;
        expressions = new ExpressionParser(tokens, references, false);
        includes = new IncludeParser(tokens, references, expressions, syntax);
    }

    Statement template() {
        return block();
    }

    /** Parses up to the name of one of the given tags, or to the end of the template if there is none. */
    private Statement block(String... ends) {
        List<Statement> statements = new ArrayList<>();
        while (true) {
            Token token = tokens.next();
            if (token.kind() == Token.Kind.END) {
                if (ends.length > 0) {
                    throw tokens.expected("`{% " + ends[ends.length - 1] + " %}`");
                }
                break;
            }
            if (token.kind() == Token.Kind.STATEMENT && Arrays.stream(ends).anyMatch(tokens::is)) {
                break;
            }
            Statement statement = switch (token.kind()) {
                case DATA -> (_, output) -> output.add(token.text(), token.span());
                case PRINT -> print();
                default -> tokens.nested(this::statement);
            };
            statements.add((scope, output) -> {
                try {
                    statement.execute(scope, output);
                } catch (JinjaException e) {
                    throw e.at(token.span());
                }
            });
        }
        return (scope, output) -> statements.forEach(statement -> statement.execute(scope, output));
    }

    private Statement print() {
        Expr value = expressions.tuple(true);
        close();
        return (scope, output) -> output.add(value.select(scope), value.span());
    }

    private void close() {
        tokens.expect(Token.Kind.CLOSE);
    }

    private Statement body(List<String> locals, String... ends) {
        close();
        return references.scoped(locals, () -> block(ends));
    }

    private Statement statement() {
        SourceSpan span = tokens.peek().span();
        String name = tokens.expect(Token.Kind.NAME);
        Statement statement = switch (name) {
            case "if" -> conditional();
            case "for" -> loop();
            case "set" -> assignment();
            case "macro" -> macro();
            case "do" -> discarded();
            case "with" -> with();
            case "filter" -> filterBlock(span);
            case "block" -> namedBlock();
            case "include" -> includes.include();
            case "import" -> includes.importModule();
            case "from" -> includes.importNames();
            case "call", "autoescape", "trans" -> unsupported(name, span, true);
            case "extends", "break", "continue", "print", "debug" -> unsupported(name, span, false);
            default ->
                throw JinjaException.syntax("unexpected `{% " + name + " %}`").at(span);
        };
        close();
        return statement;
    }

    private Statement unsupported(String name, SourceSpan span, boolean hasBody) {
        Expr refusal = references.refuse("`{% " + name + " %}`", span);
        while (tokens.peek().kind() != Token.Kind.CLOSE) {
            tokens.next();
        }
        if (hasBody) {
            enclosed(List.of(), "end" + name);
        }
        return (scope, _) -> refusal.select(scope);
    }

    /** Parses a body and the name of the tag that ends it. */
    private Statement enclosed(List<String> locals, String end) {
        Statement body = body(locals, end);
        tokens.expect(end);
        return body;
    }

    private Statement discarded() {
        Expr value = expressions.tuple(true);
        return (scope, _) -> value.select(scope);
    }

    private Statement with() {
        Map<String, Expr> values = new LinkedHashMap<>();
        while (tokens.peek().kind() != Token.Kind.CLOSE) {
            if (!values.isEmpty()) {
                tokens.expect(",");
            }
            String name = tokens.expect(Token.Kind.NAME);
            tokens.expect("=");
            values.put(name, expressions.expression());
        }
        Statement body = enclosed(List.copyOf(values.keySet()), "endwith");
        return (scope, output) -> {
            Scope inner = scope.child();
            values.forEach((name, value) -> inner.locals().put(name, value.select(scope)));
            body.execute(inner, output);
        };
    }

    private Statement filterBlock(SourceSpan span) {
        CallParser calls = expressions.calls();
        Expr value = captured(input -> calls.filters(calls.filter(input)), "endfilter");
        return (scope, output) -> output.add(value.select(scope), span);
    }

    /** Parses filters and then the body whose output they are applied to. */
    private Expr captured(UnaryOperator<Expr> filters, String end) {
        Expr filtered = filters.apply(new Expr(tokens.peek().span(), scope -> scope.find(CAPTURED)));
        Statement body = enclosed(List.of(), end);
        return new Expr(filtered.span(), scope -> {
            Scope inner = scope.child();
            inner.locals().put(CAPTURED, Output.capture(body, inner));
            return filtered.select(inner);
        });
    }

    /** Without {@code extends}, a block runs in place. It sees the variables of loops only if it is scoped. */
    private Statement namedBlock() {
        String name = tokens.expect(Token.Kind.NAME);
        boolean scoped = tokens.accept("scoped");
        Statement body = enclosed(List.of(), "endblock");
        tokens.accept(name);
        return (scope, output) -> body.execute((scoped ? scope : scope.top()).child(), output);
    }

    private Statement conditional() {
        List<Map.Entry<Expr, Statement>> branches = new ArrayList<>();
        do {
            branches.add(Map.entry(expressions.tuple(false), body(List.of(), "elif", "else", "endif")));
        } while (tokens.accept("elif"));
        Statement otherwise = otherwise("endif");
        return (scope, output) -> {
            for (Map.Entry<Expr, Statement> branch : branches) {
                if (branch.getKey().test(scope)) {
                    branch.getValue().execute(scope, output);
                    return;
                }
            }
            otherwise.execute(scope, output);
        };
    }

    private Statement otherwise(String end) {
        Statement otherwise = tokens.accept("else") ? body(List.of(), end) : (_, _) -> {};
        tokens.expect(end);
        return otherwise;
    }

    private List<String> targets() {
        boolean parenthesized = tokens.accept("(");
        List<String> names = new ArrayList<>();
        do {
            names.add(tokens.expect(Token.Kind.NAME));
        } while (tokens.accept(","));
        if (parenthesized) {
            tokens.expect(")");
        }
        return names;
    }

    private static Scope bind(Scope scope, List<String> names, Object value) {
        List<Object> values =
                names.size() == 1 ? List.of(value) : Py.items(scope.evaluation().read(value));
        if (values.size() != names.size()) {
            throw JinjaException.badValue("cannot unpack " + values.size() + " values into " + names.size());
        }
        for (int i = 0; i < names.size(); i++) {
            scope.locals().put(names.get(i), values.get(i));
        }
        return scope;
    }

    private Statement loop() {
        List<String> names = targets();
        tokens.expect("in");
        Expr source = expressions.tuple(false);
        Optional<Expr> filter =
                tokens.accept("if") ? Optional.of(references.scoped(names, expressions::expression)) : Optional.empty();
        Statement body = body(Stream.concat(names.stream(), Stream.of("loop")).toList(), "else", "endfor");
        Statement otherwise = otherwise("endfor");
        return (scope, output) -> {
            Loop loop = new Loop(Py.view(source.defined(scope)), item -> {
                scope.evaluation().budget().iterate();
                return filter.isEmpty() || filter.get().test(bind(scope.child(), names, item));
            });
            while (loop.advance()) {
                Scope iteration = bind(scope.child(), names, loop.current());
                iteration.locals().put("loop", loop);
                body.execute(iteration, output);
            }
            if (loop.isEmpty()) {
                otherwise.execute(scope.child(), output);
            }
        };
    }

    private Statement assignment() {
        if (tokens.is(1, ".")) {
            return attributeAssignment();
        }
        List<String> names = targets();
        Expr value = tokens.accept("=") ? expressions.tuple(true) : captured(expressions.calls()::filters, "endset");
        references.declare(names);
        return (scope, _) -> bind(scope, names, value.select(scope));
    }

    private Statement attributeAssignment() {
        String name = tokens.expect(Token.Kind.NAME);
        tokens.expect(".");
        String attribute = tokens.expect(Token.Kind.NAME);
        tokens.expect("=");
        Expr value = expressions.tuple(true);
        return (scope, _) -> {
            if (!(scope.find(name) instanceof Members.Namespace namespace)) {
                throw JinjaException.badValue("`" + name + "` is not a namespace");
            }
            namespace.attributes.put(attribute, value.select(scope));
        };
    }

    private Statement macro() {
        String name = tokens.expect(Token.Kind.NAME);
        references.declare(List.of(name));
        List<String> parameters = new ArrayList<>();
        Map<String, Expr> defaults = new HashMap<>();
        tokens.expect("(");
        expressions.separated(")", () -> {
            parameters.add(tokens.expect(Token.Kind.NAME));
            if (tokens.accept("=")) {
                defaults.put(parameters.getLast(), expressions.expression());
            }
        });
        Statement body = enclosed(parameters, "endmacro");
        return (scope, _) -> scope.locals().put(name, new Macro(parameters, defaults, body, scope));
    }
}
