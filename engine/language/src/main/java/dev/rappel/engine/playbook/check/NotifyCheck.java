package dev.rappel.engine.playbook.check;

import dev.rappel.engine.playbook.model.Notification;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TaskSequence;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Matches the names under {@code notify} with the handlers of a play. Templated names are checked in the plan. */
public record NotifyCheck(DiagnosticCollector problems) {

    public void checkKnown(Task task, Set<String> topics) {
        for (TemplatedValue topic : task.notified()) {
            literal(topic)
                    .filter(name -> !topics.contains(name))
                    .ifPresent(name -> problems.add(Notification.unknownHandler(name, topic.span(), topics)));
        }
    }

    /** Rejects a handler that notifies itself or an earlier one, which the same flush would no longer run. */
    public void checkOrder(List<TaskSequence.Handler> handlers) {
        for (int i = 0; i < handlers.size(); i++) {
            for (Task task : handlers.get(i).tasks().get()) {
                for (TemplatedValue topic : task.notified()) {
                    handlers.stream()
                            .limit(i + 1L)
                            .filter(earlier -> literal(topic)
                                    .filter(earlier.topics()::contains)
                                    .isPresent())
                            .forEach(earlier -> problems.add(Diagnostic.error(
                                            PlaybookErrorCode.HANDLER_USE,
                                            "a handler can only notify handlers that are defined after it",
                                            topic.span())
                                    .related(earlier.span(), "the notified handler")
                                    .help("reorder the handlers: they run in the order of their definition")));
                }
            }
        }
    }

    /** Warns if none of the tasks can notify the handler. */
    public void checkNotified(TaskSequence.Handler handler, List<Task> tasks) {
        if (tasks.stream().noneMatch(handler::mayBeNotifiedBy)) {
            problems.add(Diagnostic.warning(
                            PlaybookErrorCode.UNUSED_HANDLER, "no task notifies this handler", handler.span())
                    .help("list its name under `notify` on the tasks that need it, or remove it"));
        }
    }

    private static Optional<String> literal(TemplatedValue topic) {
        return topic instanceof TemplatedValue.Known(Value.Scalar name, var _)
                ? Optional.of(name.written())
                : Optional.empty();
    }
}
