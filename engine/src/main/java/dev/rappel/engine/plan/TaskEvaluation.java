package dev.rappel.engine.plan;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Evaluates a task's loop, conditions, delegate and registered result on one host, for both
 * planning and running. {@link CallResolver} adds the module arguments.
 *
 * @param learned the values set on the host by earlier tasks and iterations
 */
public record TaskEvaluation(Play play, Task task, Host host, NameBindings learned) {
    static final String ITEM = "item";

    /** Returns all variables in the task's scope. */
    public NameBindings names() {
        return play.names().bindings(host, task.vars(), learned);
    }

    /** Evaluates the loop expression; empty if the task has no loop. */
    Optional<EvaluationResult> loop() {
        return task.loop().map(loop -> TemplatedValueEvaluator.evaluate(loop, names()));
    }

    private Optional<List<Value>> items() {
        return loop().map(r -> r instanceof EvaluationResult.Known(Value v) ? elements(v) : null);
    }

    static List<Value> elements(Value list) {
        return switch (list) {
            case Value.ListValue(var items) -> items;
            case Value.Secret secret ->
                elements(secret.reveal()).stream().<Value>map(Value.Secret::new).toList();
            default -> List.of(list);
        };
    }

    private TaskEvaluation withItem(Value item) {
        return new TaskEvaluation(play, task, host, learned.with(ITEM, item));
    }

    TaskEvaluation withUnknownItem() {
        return new TaskEvaluation(play, task, host, learned.withUnknown(Set.of(ITEM)));
    }

    /** Returns the first false condition, even if earlier ones cannot be evaluated. */
    Optional<CallResolution> skipped() {
        NameBindings names = names();
        return Stream.concat(
                        IncludeConditionEvaluator.firstUnmet(play, task, host, learned).stream(),
                        task.when().stream().flatMap(c -> ConditionEvaluator.firstUnmet(List.of(c), names).stream()))
                .filter(CallResolution.Skipped.class::isInstance)
                .findFirst();
    }

    /** Evaluates {@code delegate_to} for each iteration that is not skipped. */
    List<EvaluationResult> delegates() {
        return items().map(items -> items.stream().map(this::withItem))
                .orElseGet(() -> Stream.of(task.loop().isPresent() ? withUnknownItem() : this))
                .filter(iteration -> iteration.skipped().isEmpty())
                .flatMap(iteration ->
                        task.delegateTo().stream().map(to -> TemplatedValueEvaluator.evaluate(to, iteration.names())))
                .toList();
    }

    /** Returns the value to register, given the results of the iterations. */
    public Optional<Value.MapValue> registered(List<Value.MapValue> results) {
        return task.loop().isPresent()
                ? Optional.of(RegisteredResultBuilder.ofLoop(results, items().orElse(List.of())))
                : results.stream().reduce((_, last) -> last);
    }

    /** Stores the value for {@code register}, or marks the variable as unknown if the results are incomplete. */
    public void register(LearnedValues values, List<Value.MapValue> results, boolean complete) {
        if (task.register().isEmpty()) {
            return;
        }
        String name = task.register().get();
        if (complete) {
            registered(results).ifPresent(value -> values.put(host.name(), name, value));
        } else {
            values.markUnknown(host.name(), name);
        }
    }

    /**
     * An {@code until} condition that is not true.
     *
     * @param names the variables that it was evaluated with
     */
    public record UnmetCondition(Expression condition, EvaluationResult result, NameBindings names) {}

    /** Returns the first {@code until} condition that is not true, given the result and the facts of an attempt. */
    public Optional<UnmetCondition> unmetUntil(Value.MapValue result, Map<String, Value> facts) {
        if (task.retry().isEmpty()) {
            return Optional.empty();
        }
        NameBindings withResult =
                task.register().map(name -> names().with(name, result)).orElseGet(this::names);
        NameBindings names = name -> {
            Value fact = facts.get(name);
            return fact == null ? withResult.find(name) : new NameBindings.Known(fact);
        };
        return task.retry().get().until().stream()
                .map(condition -> new UnmetCondition(condition, condition.evaluate(names), names))
                .filter(unmet ->
                        !(unmet.result() instanceof EvaluationResult.Known(Value.Bool(boolean truth, var _)) && truth))
                .findFirst();
    }

    /** Whether the {@code register} variable keeps its value, as it does in a skipped include. */
    public boolean keepsRegistered() {
        return IncludeConditionEvaluator.keepsRegistered(play, task, host, learned);
    }
}
