package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Scope;
import dev.rappel.engine.text.SourceSpan;
import java.nio.file.InvalidPathException;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A compiled expression with its position. */
record Expr(SourceSpan span, Function<Scope, Object> body) {
    /** Evaluates without converting an engine value, so that selecting a field does not read the secrets beside it. */
    Object select(Scope scope) {
        Evaluation evaluation = scope.evaluation();
        try {
            evaluation.budget().spend(1);
            return body.apply(scope);
        } catch (JinjaException e) {
            throw e.at(span);
        } catch (ArithmeticException e) {
            throw JinjaException.overflow().at(span);
        } catch (InvalidPathException e) {
            throw JinjaException.badValue("invalid path: " + e.getReason()).at(span);
        }
    }

    /** Evaluates to a Python value, which may be undefined. */
    Object evaluate(Scope scope) {
        return map(value -> scope.evaluation().read(value)).select(scope);
    }

    boolean test(Scope scope) {
        return (Boolean) map(value -> scope.evaluation().isTrue(value)).select(scope);
    }

    Object defined(Scope scope) {
        return map(value -> Py.defined(scope.evaluation().read(value))).select(scope);
    }

    private Expr map(UnaryOperator<Object> function) {
        return new Expr(span, scope -> function.apply(body.apply(scope)));
    }
}
