package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.ResultFormat;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Evaluates a task's loop, conditions, delegate and registered result on one host, for both
 * planning and running. {@link CallResolver} adds the module arguments.
 *
 * @param learned the values set on the host by earlier tasks and iterations
 */
public record TaskEvaluation(Play play, Task task, Host host, NameBindings learned) {

    /** Returns all variables in the task's scope. */
    public NameBindings names() {
        return task.scope().bindings(host, learned);
    }

    /** Evaluates the loop expression; empty if the task has no loop. */
    Optional<EvaluationResult> loop() {
        return task.loop().map(loop -> TemplatedValueEvaluator.evaluate(loop, names()));
    }

    private Optional<List<Value>> items() {
        if (learned.find(BuiltInNames.ITEMS) instanceof NameBindings.Known(Value.ListValue(var fixed))) {
            return Optional.of(fixed);
        }
        return loop().map(r -> r instanceof EvaluationResult.Known(Value v) ? elements(v) : null);
    }

    /** Evaluates the loop now for a later {@link #registered}, since its iterations may change what it reads. */
    public TaskEvaluation withFixedItems() {
        return task.register()
                .flatMap(_ -> items())
                .map(items -> with(learned.with(BuiltInNames.ITEMS, new Value.ListValue(items))))
                .orElse(this);
    }

    static List<Value> elements(Value list) {
        return switch (list) {
            case Value.ListValue(var items) -> items;
            case Value.Secret secret ->
                elements(secret.reveal()).stream().<Value>map(Value.Secret::new).toList();
            default -> List.of(list);
        };
    }

    /** Adds the loop variables of one iteration. */
    static NameBindings withItem(NameBindings learned, Value.ListValue items, int index) {
        return learned.with(BuiltInNames.ITEMS, items)
                .with(BuiltInNames.ITEM_INDEX, new Value.Int(index))
                .with(BuiltInNames.ITEM, items.items().get(index));
    }

    /**
     * Adds the result of a loop's previous iteration, if the task's format registers it.
     *
     * @param result empty if it is not known
     */
    public static NameBindings withPreviousResult(Task task, NameBindings learned, Optional<Value.MapValue> result) {
        ResultFormat format = task.results().format();
        return task.register()
                .filter(_ -> format.registersEachIteration())
                .map(name -> result.map(known -> learned.with(name, format.ofIteration(known)))
                        .orElseGet(() -> learned.withUnknown(Set.of(name))))
                .orElse(learned);
    }

    TaskEvaluation withUnknownItem() {
        return task.loop().isEmpty()
                ? this
                : with(learned.withUnknown(Set.of(BuiltInNames.ITEM, BuiltInNames.ITEM_INDEX, BuiltInNames.ITEMS)));
    }

    TaskEvaluation with(NameBindings other) {
        return new TaskEvaluation(play, task, host, other);
    }

    /** Returns one evaluation per loop item, or a single one if there is no loop or its items are unknown. */
    public Stream<TaskEvaluation> iterations() {
        return items().map(Value.ListValue::new)
                .map(items -> IntStream.range(0, items.items().size()).mapToObj(i -> with(withItem(learned, items, i))))
                .orElseGet(() -> Stream.of(withUnknownItem()));
    }

    /** Returns the first false condition, even if earlier ones cannot be evaluated. */
    public Optional<CallResolution> skipped() {
        NameBindings names = names();
        return Stream.concat(
                        IncludeConditionEvaluator.unmet(task, host, learned),
                        task.when().stream().flatMap(c -> ConditionEvaluator.firstUnmet(List.of(c), names).stream()))
                .filter(CallResolution.Skipped.class::isInstance)
                .findFirst();
    }

    /** Whether a condition of the task, or of an include around it, is known only later. */
    public boolean isUndecided() {
        return Stream.concat(
                        IncludeConditionEvaluator.unmet(task, host, learned),
                        ConditionEvaluator.firstUnmet(task.when(), names()).stream())
                .anyMatch(CallResolution.Later.class::isInstance);
    }

    /** Whether this is an error only for a host that reaches the task, and it is not known that this host does. */
    public boolean mayNeverRaise(Diagnostic error) {
        return task.scope().failsOnlyIfReached(error) && isUndecided();
    }

    /** Whether a condition is false whatever the loop's items are. */
    public boolean isSkippedEntirely() {
        return withUnknownItem().skipped().isPresent();
    }

    /** Evaluates {@code delegate_to} for each iteration that is not skipped. */
    public List<EvaluationResult> delegates() {
        return iterations()
                .filter(iteration -> iteration.skipped().isEmpty())
                .flatMap(iteration ->
                        task.delegateTo().stream().map(to -> TemplatedValueEvaluator.evaluate(to, iteration.names())))
                .toList();
    }

    /** Returns the value to register, given the results of the iterations. */
    public Optional<Value.MapValue> registered(List<Value.MapValue> results) {
        ResultFormat format = task.results().format();
        List<Value.MapValue> converted =
                results.stream().map(format::ofIteration).toList();
        if (!task.isAnsible()) {
            converted = converted.stream()
                    .map(result -> RegisteredResultBuilder.withFailed(result, List.of(result)))
                    .toList();
        }
        if (task.loop().isEmpty()) {
            return converted.stream().reduce((_, last) -> last);
        }
        Value.MapValue loop = RegisteredResultBuilder.ofLoop(converted, items().orElse(List.of()));
        return Optional.of(
                task.isAnsible() ? format.ofLoop(loop) : RegisteredResultBuilder.withFailed(loop, converted));
    }

    /**
     * Returns the variables that describe the task's failure to a {@code rescue}.
     *
     * @param results those of its iterations, the last of which has failed
     */
    public Map<String, Value> failureVariables(List<Value.MapValue> results) {
        SequencedMap<String, Value> failedTask = new LinkedHashMap<>();
        failedTask.put("name", new Value.Text(CallResolver.title(task, names())));
        String module = Modules.plainName(task.module().name());
        String written = task.span().text();
        failedTask.put(
                "action",
                new Value.Text(
                        Modules.plainName(written).equals(module)
                                        || task.module().isThroughAnsible()
                                ? written
                                : module));
        SequencedMap<String, Value> result =
                new LinkedHashMap<>(registered(results).orElseThrow().fields());
        // The result of a loop may have neither field.
        result.putIfAbsent(ResultJudge.FAILED, new Value.Bool(true));
        result.putIfAbsent("msg", results.getLast().fields().getOrDefault("msg", new Value.Text("")));
        return Map.of(
                BlockSection.FAILED_TASK, new Value.MapValue(failedTask),
                BlockSection.FAILED_RESULT, new Value.MapValue(result));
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

    /** Whether the {@code register} variable keeps its value, as it does in a skipped include. */
    public boolean keepsRegistered() {
        return IncludeConditionEvaluator.keepsRegistered(task, host, learned);
    }
}
