package dev.rappel.engine.plan.observe;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resume.PrecedingAct;
import dev.rappel.engine.plan.resume.ResumeDecision;
import dev.rappel.engine.plan.resume.ResumeRules;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/** Observes hosts, for both planning and running. */
public final class HostObserver {
    private HostObserver() {}

    /** Connects to the host lazily, as not every module needs it. */
    @FunctionalInterface
    public interface Host {
        HostAccess get() throws Failure, InterruptedException;
    }

    public static <S> S at(Host host, ObservationMethod<S> observation) throws Failure, InterruptedException {
        return switch (observation) {
            case ObservationMethod.Known<S>(S state) -> state;
            case ObservationMethod.Direct<S>(var observer) -> observer.at(host.get());
            case ObservationMethod.Scripted<S> scripted -> scripted.at(host.get());
        };
    }

    /** Observes the state that a call manages. */
    @FunctionalInterface
    public interface Observer<A extends Record, S> {
        S observe(ModuleCall<A> call) throws Failure, InterruptedException;
    }

    /** Observes what the {@link ResumeRules} need to know about a call, and returns their decision. */
    public static <A extends Record, S> ResumeDecision<S> resume(
            CallResolution.Ready<A, S> ready, List<PrecedingAct> preceding, Observer<A, S> observer)
            throws Failure, InterruptedException {
        if (!ResumeRules.needsObservation(ready, preceding)) {
            return ResumeRules.decide(ready, preceding, Optional.empty());
        }
        ModuleCall<A> finished = ready.withRecordedResult().call();
        S state = observer.observe(finished);
        Change<S> remaining = ready.module().diff(state, finished);
        List<Act> fromScratch = ResumeRules.needsFreshDiff(ready.history(), remaining)
                ? changingActs(ready.module().diff(observer.observe(ready.call()), ready.call()))
                : List.of();
        return ResumeRules.decide(
                ready, preceding, Optional.of(new ResumeRules.Observation<>(state, remaining, fromScratch)));
    }

    /** Returns the notices of a call, which are about its host unless the task runs once for all hosts. */
    public static <A extends Record, S> Notices notices(CallResolution.Ready<A, S> ready, Task task, S state) {
        Notices notices = ready.module().notices(state, ready.call());
        return task.runOnce() ? notices : notices.on(ready.on());
    }

    /** Returns the acts of a difference that modify the host. */
    public static List<Act> changingActs(Change<?> difference) {
        return difference instanceof Change.Some<?> some
                ? some.acts().stream().filter(act -> act.kind().changes()).toList()
                : List.of();
    }

    /** Returns the changing acts that a call needs although a change has finished it. */
    public static <A extends Record, S> List<Act> stillNeeded(CallResolution.Ready<A, S> ready, Entry change, Host host)
            throws Failure, InterruptedException {
        ModuleCall<A> call = ready.call().done(change.progress().done().orElseGet(ModuleCall::nothing));
        return changingActs(ready.module().diff(at(host, ready.module().observe(call)), call));
    }
}
