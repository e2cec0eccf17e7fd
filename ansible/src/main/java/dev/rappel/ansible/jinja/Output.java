package dev.rappel.ansible.jinja;

import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects output. As in Ansible, a single item keeps its type and several are concatenated. */
final class Output {
    private final Evaluation evaluation;
    private final StringBuilder text = new StringBuilder();
    private Object first = Py.Constant.NONE;
    private int count;

    private Output(Evaluation evaluation) {
        this.evaluation = evaluation;
    }

    static Object capture(StatementParser.Statement block, Scope scope) {
        Output output = new Output(scope.evaluation());
        block.execute(scope, output);
        return output.count > 1 ? output.text.toString() : output.first;
    }

    void add(Object value) {
        if (isNone(value, evaluation)) {
            return;
        }
        if (!value.equals(Py.NO_ELSE)) {
            Py.defined(value);
        }
        if (++count == 1) {
            first = isMutable(value) ? snapshot(value) : value;
            return;
        }
        if (count == 2) {
            text.append(print(first, evaluation));
        }
        String printed = print(value, evaluation);
        evaluation.budget().spend(printed.length());
        Budget.checkSize((double) text.length() + printed.length());
        text.append(printed);
    }

    static String print(Object value, Evaluation evaluation) {
        if (value.equals(Py.NO_ELSE) || isNone(value, evaluation)) {
            return "";
        }
        return evaluation.print(isMutable(value) ? snapshot(value) : value);
    }

    private static boolean isNone(Object value, Evaluation evaluation) {
        return value == Py.Constant.NONE || evaluation.reveal(value) instanceof Value.Nothing;
    }

    private static boolean isMutable(Object value) {
        return value instanceof List || value instanceof Map || value instanceof Py.View;
    }

    /** Copies a container, turning tuples and views into lists as Ansible does for output. */
    private static Object snapshot(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            map.forEach((key, field) -> copy.put(key, snapshot(field)));
            return copy;
        }
        return isMutable(value) ? Py.items(value).stream().map(Output::snapshot).toList() : value;
    }
}
