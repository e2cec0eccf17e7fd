package dev.rappel.ansible.jinja;

import dev.rappel.engine.text.SourceSpan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compiles text and statements. */
final class StatementParser {
    @FunctionalInterface
    interface Statement {
        void execute(Scope scope, Output output);
    }

    private final boolean hasHeader;
    private final Tokens tokens;
    private final ExpressionParser expressions;

    StatementParser(Tokens tokens, ExpressionParser expressions, boolean hasHeader) {
        this.hasHeader = hasHeader;
        this.tokens = tokens;
        this.expressions = expressions;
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
                case DATA -> (_, output) -> output.add(token.text());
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
        return (scope, output) -> {
            Object result = value.select(scope);
            try {
                output.add(result);
            } catch (JinjaException e) {
                throw e.at(value.span());
            }
        };
    }

    private void close() {
        tokens.expect(Token.Kind.CLOSE);
    }

    private Statement body(List<String> locals, String... ends) {
        close();
        return expressions.scoped(locals, () -> block(ends));
    }

    private Statement statement() {
        SourceSpan span = tokens.peek().span();
        String name = tokens.expect(Token.Kind.NAME);
        Statement statement = switch (name) {
            case "if" -> conditional();
            case "for" -> loop();
            case "set" -> assignment();
            case "macro" -> macro();
            case "include" -> include();
            default ->
                throw JinjaException.unsupported("`{% " + name + " %}` at this position")
                        .at(span);
        };
        close();
        return statement;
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
        Optional<Expr> filter = tokens.accept("if")
                ? Optional.of(expressions.scoped(names, expressions::expression))
                : Optional.empty();
        Statement body = body(Stream.concat(names.stream(), Stream.of("loop")).toList(), "else", "endfor");
        Statement otherwise = otherwise("endfor");
        return (scope, output) -> {
            Object iterable = source.defined(scope);
            List<Object> items = Py.items(iterable);
            Predicate<Object> selected =
                    item -> filter.isEmpty() || filter.get().test(bind(scope.child(), names, item));
            List<Object> kept = items.stream().filter(selected).toList();
            for (int i = 0; i < kept.size(); i++) {
                scope.evaluation().budget().iterate();
                Scope iteration = bind(scope.child(), names, kept.get(i));
                iteration.locals().put("loop", new Members.Loop(kept, i));
                body.execute(iteration, output);
            }
            // Jinja filters and iterates lazily, so it would have seen such changes.
            boolean resized = iterable instanceof List<?> list && list.size() != items.size();
            if (resized || !items.stream().filter(selected).toList().equals(kept)) {
                throw JinjaException.unsupported("changing the items or the condition of a running loop");
            }
            if (kept.isEmpty()) {
                otherwise.execute(scope.child(), output);
            }
        };
    }

    private Statement assignment() {
        if (tokens.is(1, ".")) {
            return attributeAssignment();
        }
        List<String> names = targets();
        Function<Scope, Object> value;
        if (tokens.accept("=")) {
            value = expressions.tuple(true)::select;
        } else {
            Statement body = body(List.of(), "endset");
            tokens.expect("endset");
            value = scope -> Output.capture(body, scope.child());
        }
        expressions.declare(names);
        return (scope, _) -> bind(scope, names, value.apply(scope));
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
        expressions.declare(List.of(name));
        List<String> parameters = new ArrayList<>();
        Map<String, Expr> defaults = new HashMap<>();
        tokens.expect("(");
        expressions.separated(")", () -> {
            parameters.add(tokens.expect(Token.Kind.NAME));
            if (tokens.accept("=")) {
                defaults.put(parameters.getLast(), expressions.expression());
            }
        });
        Statement body = body(parameters, "endmacro");
        tokens.expect("endmacro");
        return (scope, _) -> scope.locals().put(name, (Py.Callable) arguments -> scope.evaluation()
                .call(() -> {
                    Scope call = scope.child();
                    for (String parameter : parameters) {
                        Expr fallback = defaults.get(parameter);
                        call.locals()
                                .put(
                                        parameter,
                                        arguments
                                                .optional(parameter)
                                                .orElseGet(() -> fallback == null
                                                        ? new Py.Undefined(parameter)
                                                        : fallback.select(call)));
                    }
                    return Output.capture(body, call);
                }));
    }

    private Statement include() {
        // Ansible would apply the header to the included template, which is compiled separately.
        if (hasHeader) {
            throw JinjaException.unsupported("`include` below a `#jinja2:` header")
                    .at(tokens.peek().span());
        }
        Expr name = expressions.expression();
        return (scope, output) -> {
            String file = Py.string(name.defined(scope));
throw JinjaException.unsupported("including `" + file + "`");
            
        };
    }
}
