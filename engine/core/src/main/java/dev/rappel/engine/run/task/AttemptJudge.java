package dev.rappel.engine.run.task;

import dev.rappel.engine.module.FailedResult;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.ConditionEvaluator;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.RetrySettings;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.run.task.TaskResult.Recourse;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** Decides from a module's outcome and the task's keywords whether an attempt has succeeded. */
record AttemptJudge(
        ResultJudge judge,
        String title,
        int maxAttempts,
        Duration delay,
        boolean changedEarlier,
        KnownSecrets secrets) {

    /** @throws Failure if {@code retries} or {@code delay} cannot be evaluated */
    static AttemptJudge of(TaskEvaluation iteration, CallResolution.Ready<?, ?> call, KnownSecrets secrets)
            throws Failure {
        int retries = 0;
        Duration delay = Duration.ZERO;
        if (iteration.task().retry().isPresent()) {
            RetrySettings retry = iteration.task().retry().get();
            retries = Math.clamp(
                    evaluate(retry.retries(), "`retries`", Value.Int.class, iteration)
                            .number(),
                    0,
                    Integer.MAX_VALUE - 1);
            delay = evaluate(retry.delay(), "`delay`", Value.Time.class, iteration)
                    .duration();
        }
        return new AttemptJudge(
                new ResultJudge(iteration), call.title(), 1 + retries, delay, call.changedEarlier(), secrets);
    }

    /** Evaluates a keyword that must have a value of this type. */
    static <V extends Value> V evaluate(TemplatedValue setting, String keyword, Class<V> type, TaskEvaluation iteration)
            throws Failure {
        EvaluationResult result = TemplatedValueEvaluator.evaluate(setting, iteration.names());
        if (result instanceof EvaluationResult.Known(Value value) && type.isInstance(value)) {
            return type.cast(value);
        }
        throw Failure.of(
                        Failure.Kind.REFUSED,
                        "cannot evaluate " + keyword + " at " + setting.span().at())
                .why(result instanceof EvaluationResult.Failed(var error) ? error.title() : "");
    }

    /** @param number the one-based number of the attempt */
    TaskResult judge(TaskResult attempt, int number) {
        if (attempt instanceof TaskResult.Succeeded success) {
            return judge(success, Optional.empty(), number);
        }
        if (!(attempt instanceof TaskResult.Failed(Failure failure, Recourse recourse, var _))
                || !recourse.mayTolerate()) {
            return attempt;
        }
        Value.MapValue result = RegisteredResultBuilder.failed(message(failure), FailedResult.of(failure));
        return task().results().toleratesFailure()
                ? judge(TaskResult.Succeeded.unchanged(result, ModuleCall.nothing()), Optional.of(failure), number)
                : new TaskResult.Failed(shown(failure), recourse);
    }

    private TaskResult judge(TaskResult.Succeeded done, Optional<Failure> moduleError, int number) {
        SequencedMap<String, Value> facts = new LinkedHashMap<>(done.facts().fields());
        facts.putAll(judge.facts(done.result()));
        Value.MapValue result = judge.ofAttempt(done.result(), number);
        ResultJudge.Verdict verdict = judge.judge(result, facts);
        if (!(verdict instanceof ResultJudge.Judged judged)) {

            Failure failure = Failure.of(
                            Failure.Kind.FAILED, "cannot evaluate `changed_when` or `failed_when` of " + title)
                    .why(
                            verdict instanceof ResultJudge.Undecided(CallResolution.Invalid(var error))
                                    ? error.title()
                                    : "");
            return new TaskResult.Failed(failure, Recourse.TOLERATE, Optional.of(failed(result)));
        }
        Optional<ResultJudge.UnmetCondition> unmet =
                // With `retries: 0`, Ansible does not evaluate `until`.
                task().results().format().countsAttempts() && maxAttempts == 1
                        ? Optional.empty()
                        : judge.unmetUntil(judged.result(), facts);
        Optional<Diagnostic> flaw = unmet.flatMap(ResultJudge.UnmetCondition::flaw);
        if (flaw.isPresent()) {
            Failure failure = Failure.of(
                            Failure.Kind.FAILED,
                            "`until` cannot be evaluated at "
                                    + flaw.get().span().orElse(task().span()).at())
                    .why(judge.describe(flaw.get()))
                    .help("correct the expression");
            return new TaskResult.Failed(
                    failure,
                    flaw.get().code().isRescuable() ? Recourse.TOLERATE : Recourse.NONE,
                    Optional.of(failed(result)));
        }
        if (unmet.isEmpty() && !judged.hasFailed()) {
            return succeeded(done, judged.result(), facts);
        }

        Failure failure = shown(unmet.map(condition -> unmet(condition, number)
                        .evidence(
                                judged.hasFailed()
                                        ? ResultJudge.lastLines(judged.result(), "msg", "stderr")
                                        : ResultJudge.lastLines(judged.result(), "stderr")))
                .or(() -> moduleError)
                .orElseGet(() -> judge.failure(title, judged.result())));
        boolean wantsRetry = unmet.isPresent()
                || task().retry().filter(settings -> settings.until().isEmpty()).isPresent();
        boolean retry = wantsRetry && number < maxAttempts;
        // Once the retries are used up, Ansible reports their number instead.
        Value.MapValue last = judge.withAttempts(failed(judged.result()), wantsRetry ? number - 1 : number);
        // In Ansible, a false `failed_when` also overrides an `until` that is never met.
        if (!retry && !judged.hasFailed() && !task().results().failedWhen().isEmpty()) {
            Value.MapValue overridden =
                    RegisteredResultBuilder.with(last, ResultJudge.FAILED_WHEN_RESULT, new Value.Bool(false));
            return succeeded(done, overridden, facts).ignoring(failure.getMessage());
        }
        if (retry) {
            return new TaskResult.Failed(
                    failure,
                    Recourse.RETRY_OR_TOLERATE,
                    Optional.of(judged.result()).filter(_ -> judged.hasFailed()));
        }
        return judge.ignoresErrors()
                ? succeeded(done, last, new LinkedHashMap<>()).ignoring(failure.getMessage())
                : new TaskResult.Failed(failure, Recourse.TOLERATE, Optional.of(last));
    }

    /** Returns a module's error as the plan reports it. The summary of a blocked call is only the task's title. */
    static String message(Failure failure) {
        return failure.kind() == Failure.Kind.REFUSED ? failure.why() : failure.getMessage();
    }

    private static Value.MapValue failed(Value.MapValue result) {
        return RegisteredResultBuilder.with(result, ResultJudge.FAILED, new Value.Bool(true));
    }

    private TaskResult.Succeeded succeeded(
            TaskResult.Succeeded done, Value.MapValue result, SequencedMap<String, Value> facts) {
        boolean changed = RegisteredResultBuilder.isTrue(result, ResultJudge.CHANGED)
                // The result of a resumed task also reports the change of the earlier run.
                && (done.changed()
                        || !RegisteredResultBuilder.isTrue(done.result(), ResultJudge.CHANGED)
                        || !changedEarlier);
        return new TaskResult.Succeeded(
                result,
                changed,
                new Value.MapValue(facts),
                done.message().filter(_ -> !judge.hidesResult()),
                done.change(),
                Optional.empty());
    }

    private Failure shown(Failure failure) {
        return judge.hidesResult()
                ? Failure.of(failure.kind(), title + " failed").why(ResultJudge.HIDDEN)
                : failure;
    }

    private Failure unmet(ResultJudge.UnmetCondition unmet, int number) {
        String seen = unmet.result() instanceof EvaluationResult.Failed(Diagnostic diagnostic)
                ? diagnostic.title()
                : ValueText.line(ConditionEvaluator.referencedValues(unmet.condition(), unmet.names(), secrets));
        boolean last = number >= maxAttempts;
        String times = "tried " + number + (number == 1 ? " time" : " times");
        return Failure.of(
                        Failure.Kind.FAILED,
                        (last ? "condition never met: " : "condition not met yet: ")
                                + unmet.condition().text())
                .why(!last ? seen : seen.isEmpty() ? times : times + ": " + seen)
                .help((unmet.result() instanceof EvaluationResult.Failed ? "check the names in the expression; " : "")
                        + "to wait longer, increase `retries` (" + (maxAttempts - 1) + ") or `delay`");
    }

    private Task task() {
        return judge.iteration().task();
    }
}
