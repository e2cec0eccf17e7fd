package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Members;
import dev.rappel.ansible.jinja.runtime.Output;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Scope;
import dev.rappel.ansible.jinja.runtime.Statement;
import dev.rappel.ansible.jinja.runtime.Syntax;
import dev.rappel.ansible.jinja.runtime.TemplateLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compiles the statements that load other templates, which have the syntax of the template that loads them. */
record IncludeParser(Tokens tokens, References references, ExpressionParser expressions, Syntax syntax) {
    Statement include() {
        Expr names = templateNames();
        boolean optional = tokens.accept("ignore");
        if (optional) {
            tokens.expect("missing");
        }
        boolean withContext = contextModifier(true);
        return (scope, output) -> {
            Object candidates = names.defined(scope);
            Optional<TemplateLoader.Template> template = load(candidates, scope.evaluation());
            if (template.isPresent() || !optional) {
                scope.evaluation().call(() -> {
                    template.orElseThrow(() -> notFound(candidates)).execute(scope.forTemplate(withContext), output);
                    return Py.Constant.NONE;
                });
            }
        };
    }

    Statement importModule() {
        Expr file = templateNames();
        tokens.expect("as");
        String name = tokens.expect(Token.Kind.NAME);
        boolean withContext = contextModifier(false);
        references.declare(List.of(name));
        return (scope, _) -> scope.locals().put(name, new Members.Namespace(exports(file, scope, withContext)));
    }

    Statement importNames() {
        Expr file = templateNames();
        tokens.expect("import");
        Map<String, String> aliases = new LinkedHashMap<>();
        do {
            String name = tokens.expect(Token.Kind.NAME);
            aliases.put(tokens.accept("as") ? tokens.expect(Token.Kind.NAME) : name, name);
        } while (tokens.accept(","));
        boolean withContext = contextModifier(false);
        references.declare(aliases.keySet());
        return (scope, _) -> {
            Map<Object, Object> exports = exports(file, scope, withContext);
            aliases.forEach(
                    (alias, name) -> scope.locals().put(alias, exports.getOrDefault(name, new Py.Undefined(name))));
        };
    }

    private Expr templateNames() {
        Expr names = expressions.expression();
        references.load(
                new Expr(names.span(), scope -> {
                    Evaluation evaluation = scope.evaluation();
                    load(names.defined(scope), evaluation)
                            .ifPresent(template -> template.searchFiles(
                                    evaluation.context().files().search().orElseThrow(), evaluation));
                    return Py.Constant.NONE;
                }),
                true);
        return names;
    }

    private boolean contextModifier(boolean fallback) {
        if (!tokens.is("with") && !tokens.is("without")) {
            return fallback;
        }
        boolean with = tokens.next().text().equals("with");
        tokens.expect("context");
        return with;
    }

    /** Runs a template and returns its public variables and macros. */
    private Map<Object, Object> exports(Expr file, Scope scope, boolean withContext) {
        String name = Py.string(file.defined(scope));
        TemplateLoader.Template template = load(name, scope.evaluation()).orElseThrow(() -> notFound(name));
        Scope module = scope.forTemplate(withContext);
        scope.evaluation().call(() -> Output.capture(template, module));
        Map<Object, Object> exports = new HashMap<>(module.locals());
        exports.keySet().removeIf(key -> Py.string(key).startsWith("_"));
        return exports;
    }

    /** Loads the first template that exists. As in Jinja, a name cannot leave the search path. */
    private Optional<TemplateLoader.Template> load(Object names, Evaluation evaluation) {
        evaluation.markImpure();
        for (Object candidate : names instanceof List ? Py.items(names) : List.of(names)) {
            String name = Py.string(candidate);
            if (Arrays.asList(name.split("/", -1)).contains("..") || name.indexOf('\0') >= 0) {
                continue;
            }
            for (Path directory : evaluation.includePath()) {
                Path file = Path.of(directory.toString(), name);
                if (Files.isRegularFile(file)) {
                    return Optional.of(evaluation.context().files().compile(file, syntax, true));
                }
            }
        }
        return Optional.empty();
    }

    private static JinjaException notFound(Object names) {
        return JinjaException.unreadable("template `" + Printer.str(names) + "` not found");
    }
}
