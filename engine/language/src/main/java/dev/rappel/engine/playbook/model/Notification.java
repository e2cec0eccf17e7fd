package dev.rappel.engine.playbook.model;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The condition that a handler has been notified on a host. It is reset when the handler starts.
 *
 * @param variable the run-time value that is true while the notification is pending
 * @param notifiers the indexes of the play's tasks that may have notified the handler
 */
public record Notification(String variable, List<Integer> notifiers, SourceSpan span) implements Expression {

    public Notification {
        notifiers = List.copyOf(notifiers);
    }

    /** Returns the error for a name under {@code notify} that is none of the known topics. */
    public static Diagnostic unknownHandler(String name, SourceSpan span, Set<String> known) {
        return Diagnostic.error(PlaybookErrorCode.UNKNOWN_HANDLER, "no handler is named `" + name + "`", span)
                .help(DidYouMean.question(name, known).orElse("add it under `handlers`"));
    }

    @Override
    public String text() {
        return "the handler is notified";
    }

    @Override
    public SequencedSet<String> names() {
        return new TreeSet<>(Set.of("the tasks that notify it"));
    }

    @Override
    public EvaluationResult evaluate(NameBindings bindings) {
        return switch (bindings.find(variable)) {
            case NameBindings.Known(Value pending) -> new EvaluationResult.Known(pending);
            case NameBindings.Unknown _ -> new EvaluationResult.Unknown(names());
            case NameBindings.Absent _ -> new EvaluationResult.Known(new Value.Bool(false));
        };
    }

    @Override
    public SequencedMap<String, Value> read(NameBindings bindings) {
        return new LinkedHashMap<>();
    }

    @Override
    public boolean selects(String name, String... path) {
        return false;
    }
}
