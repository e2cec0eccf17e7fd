package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.filter.Plugins;
import dev.rappel.ansible.jinja.lookup.Lookups;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins;
import dev.rappel.ansible.jinja.runtime.FileSearch;
import dev.rappel.ansible.jinja.runtime.Functions;
import dev.rappel.ansible.jinja.runtime.JinjaContext;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Output;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Scope;
import dev.rappel.ansible.jinja.runtime.Statement;
import dev.rappel.ansible.jinja.runtime.Strings;
import dev.rappel.ansible.jinja.runtime.Syntax;
import dev.rappel.ansible.jinja.runtime.TemplateLoader;
import dev.rappel.ansible.jinja.runtime.TemplateRules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A compiled template, expression or condition with the semantics of ansible-core; see {@link TemplateRules}. It is thread-safe. */
public final class JinjaTemplate implements TemplateLoader.Template {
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

    private static final Pattern VARIABLE = Pattern.compile("\\{\\{\\s*(?![Nn]one\\b|\\d)(\\w+)\\s*}}\\n?");

    private final Kind kind;
    private final SourceSpan span;

    private final References references = new References();
    private final Statement body;
    private final String newline;
    private final int trailingNewlines;
    private final Optional<String> variable;
    private final boolean isEnclosed;

    /** @param included whether another template includes or imports this one */
    JinjaTemplate(Kind kind, String text, EmbeddedPosition position, Syntax syntax, boolean included) {
        this.kind = kind;
        span = position.span(0, text.length());
        newline = syntax.newline();
        variable = Optional.of(VARIABLE.matcher(text)).filter(Matcher::matches).map(whole -> whole.group(1));
        isEnclosed = kind == Kind.CONDITION && syntax.isEnclosed(text.strip());
        if (included && text.startsWith(Syntax.HEADER)) {
            throw JinjaException.unsupported("a `#jinja2:` header in an included template")
                    .at(span);
        }
        Lexer lexer = new Lexer(text, position, syntax);
        boolean textual = kind == Kind.STRING || kind == Kind.FILE;
        trailingNewlines = textual ? trailingNewlines(text) : 0;
        if (textual && !included && !syntax.isTemplate(text)) {

            body = (_, output) -> output.add(text, span);
        } else if (textual || isEnclosed) {
            lexer = textual ? lexer : new Lexer(text.stripTrailing(), position, syntax);
            Tokens tokens = new Tokens(lexer.template(kind != Kind.FILE));
            body = new StatementParser(tokens, references, lexer.syntax()).template();
        } else {
            Tokens tokens = new Tokens(lexer.expression());
            Expr expression = new ExpressionParser(tokens, references, kind == Kind.CONDITION).expression();
            tokens.expect(Token.Kind.END);
            body = (scope, output) -> output.add(expression.select(scope), expression.span());
        }
    }

    /** Compiles the text, or reports its first error. */
    public static Optional<JinjaTemplate> compile(
            Kind kind, String text, EmbeddedPosition position, DiagnosticCollector problems) {
        try {
            return Optional.of(new JinjaTemplate(kind, text, position, Syntax.DEFAULT, false));
        } catch (JinjaException e) {
            Diagnostic error = e.toDiagnostic(position.span(0, text.length()), false);
            problems.add(
                    kind == Kind.CONDITION && text.contains("{{")
                            ? error.help("write a condition without `{{ }}`; `vars[name]` reads a variable by its name")
                            : error);
            return Optional.empty();
        }
    }

    public SourceSpan span() {
        return span;
    }

    /** Whether Ansible would template this string. */
    public static boolean isTemplate(String text) {
        return Syntax.DEFAULT.isTemplate(text);
    }

    /** Returns the variables that may be read by name, sorted. Includes and lookups can read others. */
    public Set<String> names() {
        return references.freeNames();
    }

    /** Returns the filters, tests, lookups and statements that fail if an evaluation reaches them. */
    public List<Diagnostic> unsupported(ExternalPlugins plugins) {
        return references.unsupported(plugins);
    }

    /** Evaluates the template. A file that uses an undefined value fails; any other kind is itself undefined. */
    public Binding evaluate(JinjaContext context) {
        return evaluate(new Evaluation(context, false));
    }

    Binding evaluate(Evaluation evaluation) {
        return evaluation.run(
                () -> switch (kind) {
                    case EXPRESSION, STRING -> value(evaluation);
                    case CONDITION -> condition(evaluation);
                    case FILE -> text(evaluation);
                },
                span,
                kind != Kind.FILE);
    }

    @Override
    public Object value(Evaluation evaluation) {
        Object result = evaluation.reveal(Output.ofTemplate(this, topScope(evaluation)));
        return switch (kind == Kind.STRING
                ? evaluation.context().rules().ofString(result, variable, evaluation)
                : result) {
            case String text -> restoreNewlines(text);
            case Value.Text text -> restoreNewlines(text.text());
            case Object other -> other;
        };
    }

    @Override
    public String text(Evaluation evaluation) {
        Object result = value(evaluation);
        if (result == Py.Constant.NO_ELSE) {
            throw JinjaException.missingElse().at(span);
        }
        return result == Py.Constant.NONE ? "" : Output.print(result, evaluation);
    }

    @Override
    public void execute(Scope scope, Output output) {
        if (span.source().isDecrypted() && kind == Kind.FILE) {
            scope.evaluation().markSecret();
        }
        try {
            body.execute(scope, output);
        } catch (Evaluation.Abort unknown) {
            scope.evaluation().context().files().search().ifPresent(search -> searchFiles(search, scope.evaluation()));
            throw unknown;
        }
    }

    @Override
    public void searchFiles(FileSearch search, Evaluation evaluation) {
        if (!search.visit(this)) {
            evaluation.markImpure(); // What the first visit has found belongs to another evaluation.
            return;
        }
        for (String name : names()) {
            var _ = evaluation.context().variables().apply(name);
        }
        for (References.Load load : references.loads()) {
            Map<String, Object> locals = new HashMap<>();
            load.locals().forEach(name -> locals.put(name, new Evaluation.Pending(() -> new Binding.Unknown(name))));
            Supplier<Binding> attempt = () -> evaluation.run(
                    () -> evaluation.inFile(
                            locals,
                            evaluation.includePath(),
                            () -> load.expression().select(topScope(evaluation))),
                    span,
                    true);
            if (load.readsFile()) {
                evaluation.markImpure();
            }
            var _ = load.readsFile() ? search.reading(load.expression().span(), attempt) : attempt.get();
        }
    }

    private static Scope topScope(Evaluation evaluation) {
        return Scope.of(evaluation, name -> Functions.find(name).or(() -> Lookups.function(name)));
    }

    private Object condition(Evaluation evaluation) {
        Object result = evaluation.read(value(evaluation));
        // Text from a template in braces would have been evaluated again.
        if (evaluation.context().rules().acceptsAnyCondition() && !(isEnclosed && result instanceof String)) {
            return Py.isTrue(Py.defined(result));
        }
        if (!(result instanceof Boolean)) {
            throw JinjaException.badValue("a condition must be a boolean, not " + Py.type(result));
        }
        return result;
    }

    private String restoreNewlines(String text) {
        int missing = trailingNewlines - trailingNewlines(text);
        return missing > 0 ? text + newline.repeat(missing) : text;
    }

    private static int trailingNewlines(String text) {
        return text.length() - Strings.strip(text, c -> c == '\n', false, true).length();
    }

    /** Returns the names of the filters or tests that need no ansible-core. */
    public static Set<String> builtInNames(ExternalPlugins.Type type) {
        return Plugins.names(type);
    }
}
