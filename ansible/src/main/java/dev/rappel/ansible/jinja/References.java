package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.runtime.ExternalPlugins;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** Records what a template refers to while it is parsed: its free variables and its unsupported features. */
final class References {
    private final Set<String> freeNames = new TreeSet<>();
    private final List<Function<ExternalPlugins, Optional<Diagnostic>>> checks = new ArrayList<>();
    private final List<Load> loads = new ArrayList<>();
    private Set<String> locals = new HashSet<>();

    /**
     * An include or a lookup, which can be evaluated without the rest of its template.
     *
     * @param locals the template's own variables at that place
     * @param readsFile false for a lookup that may reach a file only through a variable
     */
    record Load(Expr expression, Set<String> locals, boolean readsFile) {}

    void load(Expr expression, boolean readsFile) {
        loads.add(new Load(expression, Set.copyOf(locals), readsFile));
    }

    List<Load> loads() {
        return Collections.unmodifiableList(loads);
    }

    Set<String> freeNames() {
        return Collections.unmodifiableSet(freeNames);
    }

    List<Diagnostic> unsupported(ExternalPlugins plugins) {
        return checks.stream().flatMap(check -> check.apply(plugins).stream()).toList();
    }

    /** Records a plugin that the interpreter does not implement. */
    void useExternal(ExternalPlugins.Reference plugin) {
        checks.add(plugins -> plugins.findProblem(plugin));
    }

    void use(String name) {
        if (!isLocal(name)) {
            freeNames.add(name);
        }
    }

    boolean isLocal(String name) {
        return locals.contains(name);
    }

    void declare(Collection<String> names) {
        locals.addAll(names);
    }

    /** Parses a part in which these names are local. */
    <T> T scoped(Collection<String> names, Supplier<T> parser) {
        Set<String> outer = locals;
        locals = new HashSet<>(outer);
        declare(names);
        T result = parser.get();
        locals = outer;
        return result;
    }

    /** Records an unsupported feature, and returns an expression that fails when it is evaluated. */
    Expr refuse(String feature, SourceSpan span) {
        checks.add(_ -> Optional.of(JinjaException.unsupported(feature).toDiagnostic(span, false)));
        return new Expr(span, _ -> {
            throw JinjaException.unsupported(feature);
        });
    }
}
