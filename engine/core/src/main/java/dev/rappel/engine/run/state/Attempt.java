package dev.rappel.engine.run.state;

import dev.rappel.engine.host.ChangeId;
import dev.rappel.engine.journal.LedgerFold;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.SecretNames;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** One attempt at a module call, with what its acts have returned so far. */
public final class Attempt<A extends Record, S> {
    private final Place place;
    private final PlayPlan plan;
    private final TaskEvaluation evaluation;
    private final CallResolution.Ready<A, S> ready;
    private final ChangeId changeId;
    private ModuleCall<A> call;

    public Attempt(
            Place place,
            PlayPlan plan,
            TaskEvaluation evaluation,
            CallResolution.Ready<A, S> ready,
            ChangeId changeId) {
        this.place = place;
        this.plan = plan;
        this.evaluation = evaluation;
        this.ready = ready;
        this.changeId = changeId;
        this.call = ready.call();
    }

    public Place place() {
        return place;
    }

    public PlayPlan plan() {
        return plan;
    }

    TaskEvaluation evaluation() {
        return evaluation;
    }

    public Task task() {
        return evaluation.task();
    }

    public CallResolution.Ready<A, S> ready() {
        return ready;
    }

    public Module<A, S> module() {
        return ready.module();
    }

    public String on() {
        return ready.on();
    }

    public ChangeId changeId() {
        return changeId;
    }

    public ModuleCall<A> call() {
        return call;
    }

    public Notices notices(S state) {
        return HostObserver.notices(ready, task(), state);
    }

    public void continueFrom(ResumePoint point) {
        call = call.resuming(point.toValue());
    }

    public void addResult(Value.MapValue returned) {
        SequencedMap<String, Value> all =
                new LinkedHashMap<>(call.done().orElseGet(ModuleCall::nothing).fields());
        all.putAll(returned.fields());
        call = call.done(new Value.MapValue(all));
    }

    /** Whether several hosts delegate the task and may therefore change the same resource. */
    public boolean isShared() {
        return task().delegateTo().isPresent()
                && plan.tasks().get(place.task()).hostPlans().size() > 1;
    }

    /** Whether the task has {@code changed_when: false}, or a condition that is known to be false. */
    public boolean neverReportsChange() {
        return new ResultJudge(evaluation).neverReportsChange();
    }

    /**
     * Whether it has declared to take down a member, or a killed attempt has left one down. Its failure can then be
     * neither ignored nor rescued.
     */
    public boolean hasInterruptedMember(LedgerFold ledger) {
        return Stream.concat(
                        ledger.current(place).stream(),
                        ready.history().attempts().stream().filter(Entry::leavesMemberDown))
                .flatMap(entry -> entry.interruptions().stream())
                .anyMatch(interruption -> !interruption.undeclared());
    }

    public boolean hasSecretResult() {
        return new ResultJudge(evaluation).hidesResult()
                || task().register()
                        .filter(evaluation.play().names().secrets()::contains)
                        .isPresent();
    }

    /** Whether the output of the call's commands may be shown while they run. */
    public boolean showsOutput() {
        return !hasSecretResult()
                && task().register().filter(SecretNames::matches).isEmpty()
                && call.secret().isEmpty();
    }
}
