package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.playbook.model.Notification;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tracks the tasks that run because an earlier task reported a change: handlers, and tasks whose condition depends on
 * {@code changed}. {@link ChangeFlow} finds them.
 *
 * <p>The plan lists the tasks that each of them follows, and the journal records a change before it starts. A resumed
 * run can thus tell which follow-ups are still due, and treats the tasks that they follow as changed.
 */
public final class FollowUps {

    private FollowUps() {}

    /** Returns the tasks that any task of these plays follows. */
    static Set<TaskIndex> followedIn(List<Play> plays) {
        ChangeFlow flow = new ChangeFlow();
        Set<TaskIndex> followed = new HashSet<>();
        plays.forEach(play -> flow.add(play).forEach(followed::addAll));
        return followed;
    }

    /**
     * Resolves a task as if every task that it follows had reported a change.
     *
     * @param plays all plays of the run
     * @return the iterations whose other conditions hold
     */
    public static List<CallResolution> assumingChanges(
            List<Play> plays, TaskEvaluation evaluation, CallResolver calls) {
        Predicate<String> isRegistered = name -> plays.stream()
                .flatMap(play -> play.tasks().stream())
                .anyMatch(task -> task.register().equals(Optional.of(name)));
        List<Expression> others = evaluation.task().conditions().stream()
                .filter(condition -> !(condition instanceof Notification notification
                        && !notification.notifiers().isEmpty()))
                .filter(condition -> ChangeFlow.testedForChange(condition).noneMatch(isRegistered))
                .toList();
        return evaluation
                .iterations()
                .filter(iteration ->
                        ConditionEvaluator.firstUnmet(others, iteration.names()).isEmpty())
                .map(calls::ignoringConditions)
                .toList();
    }

    /**
     * Notifies the handlers of a task that has reported a change on a host.
     *
     * @param certain false if the plan cannot tell whether the task changes anything
     * @return the error, if a topic cannot be evaluated or has no handler
     */
    public static Optional<Diagnostic> notifyHandlers(TaskEvaluation changed, boolean certain, LearnedValues values) {
        if (changed.task().notified().isEmpty()) {
            return Optional.empty();
        }
        Map<String, List<String>> listeners = changed.play().listeners();
        Notifier notifier = new Notifier(changed.host().name(), values);
        for (TaskEvaluation iteration : changed.iterations().toList()) {
            for (TemplatedValue topics : changed.task().notified()) {
                switch (TemplatedValueEvaluator.evaluate(topics, iteration.names())) {
                    case EvaluationResult.Known(Value value) -> {
                        for (Value topic : TaskEvaluation.elements(value)) {
                            String name = topic instanceof Value.Scalar scalar ? scalar.written() : "";
                            if (!listeners.containsKey(name)) {
                                return Optional.of(
                                        Notification.unknownHandler(name, topics.span(), listeners.keySet()));
                            }
                            notifier.mark(listeners.get(name), certain);
                        }
                    }
                    case EvaluationResult.Unknown _ -> listeners.values().forEach(all -> notifier.mark(all, false));
                    case EvaluationResult.Failed(Diagnostic error) -> {
                        return Optional.of(error);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private record Notifier(String host, LearnedValues values) {
        private static final Value PENDING = new Value.Bool(true);

        void mark(List<String> variables, boolean certain) {
            for (String variable : variables) {
                if (certain) {
                    values.put(host, variable, PENDING);
                } else if (!values.bindings(host).find(variable).equals(new NameBindings.Known(PENDING))) {
                    values.markUnknown(host, variable);
                }
            }
        }
    }
}
