package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.playbook.model.ResultRules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies a task's {@code changed_when}, {@code failed_when}, {@code until}, {@code ignore_errors} and {@code no_log}
 * to the result of one iteration, for both planning and running.
 */
public record ResultJudge(TaskEvaluation iteration) {

    public static final String CHANGED = "changed";
    public static final String FAILED = "failed";
    public static final String UNREACHABLE = "unreachable";
    private static final String SKIPPED = "skipped";

    /** The value of {@code failed_when}. Where a result has it, it decides whether the task has failed. */
    public static final String FAILED_WHEN_RESULT = "failed_when_result";

    /** Replaces the details of a failure. */
    public static final String HIDDEN = "the details are hidden by `no_log`";

    private static final int MAX_OUTPUT_LINES = 20;

    /** A result after {@code changed_when} and {@code failed_when}. */
    public sealed interface Verdict {}

    public record Judged(Value.MapValue result) implements Verdict {
        public boolean hasFailed() {
            return RegisteredResultBuilder.isTrue(result, FAILED);
        }
    }

    /** @param reason {@link CallResolution.Later} or {@link CallResolution.Invalid} */
    public record Undecided(CallResolution reason) implements Verdict {}

    /**
     * An {@code until} condition that is not true.
     *
     * @param names the variables that it was evaluated with
     */
    public record UnmetCondition(Expression condition, EvaluationResult result, NameBindings names) {
        /** Returns the error that no further attempt can lift. */
        public Optional<Diagnostic> flaw() {
            return result instanceof EvaluationResult.Failed(Diagnostic error)
                            && !error.code().dependsOnData()
                    ? Optional.of(error)
                    : Optional.empty();
        }
    }

    /** @param facts the facts and variables that the iteration has set */
    public Verdict judge(Value.MapValue result, Map<String, Value> facts) {
        if (RegisteredResultBuilder.isTrue(result, SKIPPED)) {
            return new Judged(result); // As in Ansible, the conditions do not apply if the module has skipped itself.
        }
        Verdict changed = override(CHANGED, rules().changedWhen(), result, facts);
        if (!(changed instanceof Judged(var updated))) {
            return ignoringError(changed, CHANGED, result);
        }
        Verdict verdict = ignoringError(override(FAILED, rules().failedWhen(), updated, facts), FAILED, updated);
        return verdict instanceof Judged judged && !judged.hasFailed() && RegisteredResultBuilder.isTrue(result, FAILED)
                ? new Judged(rules().format().ofSuppressedFailure(judged.result()))
                : verdict;
    }

    /** Turns the error of a condition into a failed result, if {@code ignore_errors} covers it. */
    private Verdict ignoringError(Verdict verdict, String field, Value.MapValue result) {
        if (!(verdict instanceof Undecided(CallResolution.Invalid(var error)))
                || ignored(error).isEmpty()) {
            return verdict;
        }
        Value.MapValue failed = RegisteredResultBuilder.with(result, FAILED, new Value.Bool(true));
        return new Judged(
                RegisteredResultBuilder.with(failed, field + "_when_result", new Value.Text(describe(error))));
    }

    private Verdict override(
            String field, List<Expression> conditions, Value.MapValue result, Map<String, Value> facts) {
        if (conditions.isEmpty()) {
            return new Judged(result);
        }
        Optional<CallResolution> unmet = ConditionEvaluator.firstUnmet(conditions, names(result, facts));
        return unmet.isEmpty() || unmet.get() instanceof CallResolution.Skipped
                ? new Judged(RegisteredResultBuilder.with(result, field, new Value.Bool(unmet.isEmpty())))
                : new Undecided(unmet.get());
    }

    /** Predicts whether an iteration reports a change although its result is unknown; empty if that depends on it. */
    public Optional<Boolean> changedWithoutResult(Optional<Boolean> byModule) {
        if (rules().changedWhen().isEmpty()) {
            return byModule;
        }
        Set<String> pending = new HashSet<>(iteration.task().assignedNames());
        iteration.task().register().ifPresent(pending::add);
        NameBindings names =
                iteration.with(iteration.learned().withUnknown(pending)).names();
        return switch (ConditionEvaluator.firstUnmet(rules().changedWhen(), names)
                .orElse(null)) {
            case null -> Optional.of(true);
            case CallResolution.Skipped _ -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Whether the task has {@code changed_when: false}, or a condition that is known to be false. */
    public boolean neverReportsChange() {
        return changedWithoutResult(Optional.empty()).equals(Optional.of(false));
    }

    /** Returns the first {@code until} condition that is not true. */
    public Optional<UnmetCondition> unmetUntil(Value.MapValue result, Map<String, Value> facts) {
        return iteration.task().retry().flatMap(retry -> {
            NameBindings names = names(result, facts);
            return retry.until().stream()
                    .map(condition -> new UnmetCondition(condition, condition.evaluate(names), names))
                    .filter(unmet ->
                            !(unmet.result() instanceof EvaluationResult.Known(Value.Bool truth) && truth.truth()))
                    .findFirst();
        });
    }

    /** Whether the results of a task's iterations notify its handlers. They do not after an ignored failure. */
    public static boolean notifies(List<Value.MapValue> results) {
        return results.stream().anyMatch(result -> RegisteredResultBuilder.isTrue(result, CHANGED))
                && results.stream().noneMatch(ResultJudge::isFailure);
    }

    private static boolean isFailure(Value.MapValue result) {
        return result.fields().get(FAILED_WHEN_RESULT) instanceof Value.Bool decided
                ? decided.truth()
                : RegisteredResultBuilder.isTrue(result, FAILED);
    }

    public Map<String, Value> facts(Value.MapValue result) {
        return rules().format().facts(result);
    }

    public boolean ignoresErrors() {
        return !rules().ignoreErrors().isEmpty()
                && ConditionEvaluator.firstUnmet(rules().ignoreErrors(), iteration.names())
                        .isEmpty();
    }

    /** Returns the result of an iteration that cannot be evaluated, if {@code ignore_errors} covers that error. */
    public Optional<Value.MapValue> ignored(Diagnostic error) {
        return error.code().isRescuable() && ignoresErrors()
                ? Optional.of(RegisteredResultBuilder.failed(describe(error)))
                : Optional.empty();
    }

    /** Returns the result of an iteration that cannot reach its host, if {@code ignore_unreachable} covers the failure. */
    public Optional<Value.MapValue> ignoredUnreachable(Failure failure) {
        if (failure.kind() != Failure.Kind.UNREACHABLE
                || rules().ignoreUnreachable().isEmpty()
                || ConditionEvaluator.firstUnmet(rules().ignoreUnreachable(), iteration.names())
                        .isPresent()) {
            return Optional.empty();
        }
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put(UNREACHABLE, new Value.Bool(true));
        fields.put("msg", new Value.Text(failure.what()));
        return Optional.of(RegisteredResultBuilder.of(new Value.MapValue(fields), false));
    }

    /** Returns an error of the task's templates as it may be shown. */
    public String describe(Diagnostic error) {
        return hidesResult() ? HIDDEN : error.title();
    }

    /** Whether the task has {@code no_log}. A condition that cannot be evaluated counts as true. */
    public boolean hidesResult() {
        return !rules().noLog().isEmpty()
                && !(ConditionEvaluator.firstUnmet(rules().noLog(), iteration.names())
                                .orElse(null)
                        instanceof CallResolution.Skipped);
    }

    /** Returns a module's result as the task's conditions see it after the given one-based attempt. */
    public Value.MapValue ofAttempt(Value.MapValue result, int number) {
        return withAttempts(concealed(result), number);
    }

    /** Sets the field {@code attempts}, if the task's results have one. */
    public Value.MapValue withAttempts(Value.MapValue result, int attempts) {
        return iteration.task().retry().isPresent() && rules().format().countsAttempts()
                ? RegisteredResultBuilder.with(result, "attempts", new Value.Int(attempts))
                : result;
    }

    /** Marks every string of a result as secret if the task has {@code no_log}. */
    private Value.MapValue concealed(Value.MapValue result) {
        return hidesResult()
                ? (Value.MapValue) UntypedDecoder.map(result, v -> v instanceof Value.Text ? new Value.Secret(v) : v)
                : result;
    }

    /** Explains why a result counts as failed. */
    public Failure failure(String title, Value.MapValue result) {
        for (String keyword : List.of("changed_when", "failed_when")) {
            if (result.fields().get(keyword + "_result") instanceof Value.Text(String error)) {
                return Failure.of(Failure.Kind.FAILED, "cannot evaluate `" + keyword + "` of " + title)
                        .why(error);
            }
        }
        Optional<String> status = result.fields().get("rc") instanceof Value.Int rc
                ? Optional.of("status " + rc.number())
                : Optional.empty();
        String condition = rules().failedWhen().stream()
                .map(expression -> expression.text().strip().replaceAll("\\s*\\n\\s*", " "))
                .collect(Collectors.joining(" and "));
        Failure failure = rules().failedWhen().isEmpty()
                ? Failure.of(
                                Failure.Kind.FAILED,
                                title + " failed" + status.map(" with "::concat).orElse(""))
                        .why(text(result, "msg"))
                : Failure.of(Failure.Kind.FAILED, title + " failed because `failed_when` is true: " + condition)
                        .why(status.map("the command exited with "::concat).orElse(""));
        return failure.help(
                        testsVersion(result)
                                ? "if the project needs another version of Ansible, select its rules, such as with --ansible-version 2.18"
                                : text(result, "help"))
                .evidence(lastLines(result, "assertion", "stdout", "stderr"));
    }

    /** Returns the last lines of these fields of a result. */
    public static List<String> lastLines(Value.MapValue result, String... fields) {
        List<String> lines = Stream.of(fields)
                .flatMap(field -> text(result, field).lines())
                .filter(line -> !line.isBlank())
                .toList();
        return lines.subList(Math.max(0, lines.size() - MAX_OUTPUT_LINES), lines.size());
    }

    private static String text(Value.MapValue result, String field) {
        return switch (result.fields().get(field)) {
            case Value.Scalar text -> text.written();
            case Value.ListValue(var lines) ->
                lines.stream()
                        .map(line -> line instanceof Value.Scalar text ? text.written() : "")
                        .collect(Collectors.joining("\n"));
            case Value.Secret _ -> Value.Secret.MASK;
            case null, default -> "";
        };
    }

    private NameBindings names(Value.MapValue result, Map<String, Value> facts) {
        Map<String, Value> own = new HashMap<>(facts);
        iteration
                .task()
                .register()
                .ifPresent(name -> own.put(name, rules().format().ofIteration(result)));
        NameBindings learned = name -> {
            Value value = own.get(name);
            return value == null ? iteration.learned().find(name) : new NameBindings.Known(value);
        };
        return iteration
                .with(iteration.learned().lookups().map(learned::withLookups).orElse(learned))
                .names();
    }

    private ResultRules rules() {
        return iteration.task().results();
    }

    private boolean testsVersion(Value.MapValue result) {
        return Stream.concat(
                        Stream.of(text(result, "assertion")),
                        iteration.task().when().stream().map(Expression::text))
                .anyMatch(condition -> condition.contains("ansible_version"));
    }
}
