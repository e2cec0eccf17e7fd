package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that a run and those that have resumed it keep the pace that the first was given. */
record PaceChecks(Scenario scenario, Pace pace, Trace trace, Invariant.Reporter reporter) {

    /**
     * @param reference the same run without a kill or a stop request
     * @param unpaced the same run without a pace either
     */
    void check(Trace reference, Trace unpaced) {
        checkGaps();
        int limit = pace.stopAfter().orElse(Integer.MAX_VALUE);
        // Hosts of a play without `serial` that interrupts no member are not taken one by one.
        Set<List<Object>> turns = new HashSet<>();
        trace.beforeFailure()
                .operations()
                .filter(operation -> operation.interruptsMember() && isDeclared(operation))
                .forEach(operation -> turns.add(List.of(scenario.playOf(operation.task()), operation.host())));
        if (turns.size() > limit) {
            reporter.report(Invariant.PAUSE_COMES_IN_TIME, turns + " were interrupted");
        }
        if (isUneventful(unpaced) && !trace.failure().equals(reference.failure())) {
            reporter.report(
                    Invariant.RESUME_HAS_SAME_EXIT_CODE, trace.failure() + " instead of " + reference.failure());
        }
        if (isUneventful(unpaced) && trace.failure().equals(Optional.of(Failure.Kind.PAUSED))) {
            scenario.hosts().forEach(host -> checkPaused(host, unpaced));
        }
    }

    private void checkPaused(String host, Trace unpaced) {
        HostState now = trace.state().host(host);
        // What the playbook itself leaves so, and what a command has written, is not the pause's doing.
        boolean isLeftSo = unpaced.state().host(host).isOutdated()
                || !unpaced.state().host(host).isServing()
                || trace.operations(host)
                        .anyMatch(operation -> operation.kind() == Operation.Kind.COMMAND
                                && !operation.before().equals(operation.after()));
        if ((!now.isServing() || now.isOutdated())
                && !isLeftSo
                && unpaced.operations(host).noneMatch(Operation::isSecretControl)) {
            reporter.report(Invariant.PAUSE_LEAVES_NOTHING_HALF_DONE, host + " is " + now.summary());
        }
    }

    /** Between the interruptions of two hosts lie a question, within one run, and a whole soak time. */
    private void checkGaps() {
        Optional<String> last = Optional.empty();
        boolean asked = true;
        boolean soaking = false;
        boolean soaked = true;
        Trace forward = trace.beforeFailure();
        for (Trace.Entry entry : forward.entries()) {
            switch (entry) {
                case Trace.Logged(Event.RunStarted _) -> {
                    asked = true;
                    soaking = false;
                }
                case Trace.Logged(Event.BatchConfirmed _) -> asked = true;
                case Trace.Logged(Event.SoakStarted started) ->
                    soaking = started.time().equals(pace.soak().orElse(Duration.ZERO));
                case Trace.Logged(Event.StopRequested _) -> soaking = false;
                case Trace.Logged(Event _) -> soaked |= soaking;
                case Operation operation
                when operation.kind() == Operation.Kind.RESTART && operation.interruptsMember() -> {
                    if (last.filter(host -> !host.equals(operation.host())).isPresent()) {
                        if (pace.confirm() && !asked) {
                            reporter.report(Invariant.EACH_MEMBER_IS_CONFIRMED, operation.toString());
                        }
                        if (pace.soak().isPresent() && !soaked) {
                            reporter.report(Invariant.BATCH_IS_SOAKED, "before " + operation);
                        }
                    }
                    last = Optional.of(operation.host());
                    asked = false;
                    soaking = false;
                    soaked = false;
                }
                case Operation _ -> {}
            }
        }
    }

    void checkResumed(Trace unpaced) {
        Trace run = trace.lastRun();
        if (run.events(Event.BatchConfirmed.class).findAny().isPresent()
                || run.events(Event.PaceSet.class).anyMatch(kept -> kept.leave().isPresent())) {
            reporter.report(Invariant.PAUSED_RUN_RESUMES, "more than the soak has outlasted the pause");
        }
        if (!run.wasRefused()
                && !run.events(Event.PaceSet.class)
                        .findFirst()
                        .flatMap(Event.PaceSet::soak)
                        .equals(pace.soak())) {
            reporter.report(Invariant.PAUSED_RUN_RESUMES, "the soak has not outlasted the pause");
        }
        if (!isUneventful(unpaced)) {
            return;
        }
        for (String host : scenario.hosts()) {
            HostState expected = unpaced.state().host(host);
            HostState now = trace.state().host(host);
            if (trace.failure().isPresent()
                    || !now.files().equals(expected.files())
                    || !now.loaded().equals(expected.loaded())) {
                reporter.report(Invariant.PAUSED_RUN_RESUMES, host + " should be " + expected.summary());
            }
        }
    }

    private static boolean isDeclared(Operation operation) {
        return operation.kind() == Operation.Kind.RESTART || operation.kind() == Operation.Kind.STOP;
    }

    /** Whether the playbook succeeds, and no fault, bad file, handover or command's edit can make a resumed run differ. */
    private boolean isUneventful(Trace unpaced) {
        return unpaced.failure().isEmpty()
                && scenario.faults().isEmpty()
                && !scenario.rewritesConfig()
                && unpaced.operations()
                        .noneMatch(operation -> operation.after().files().containsValue(HostState.FAILS_TO_START)
                                || operation.after().files().containsValue(HostState.NEVER_SERVES)
                                || (operation.kind() == Operation.Kind.COMMAND
                                        && !operation.before().equals(operation.after())));
    }
}
