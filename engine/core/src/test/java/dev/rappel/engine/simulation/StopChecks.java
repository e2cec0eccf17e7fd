package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.run.control.StopCause;
import dev.rappel.engine.text.Failure;
import java.util.Optional;

/** Compares a run that was asked to stop with the same run without that request. */
record StopChecks(Scenario scenario, Trace reference, Trace trace, StopCause cause, Invariant.Reporter reporter) {

    void check() {
        int request =
                trace.indexesOf(Event.StopRequested.class, _ -> true).min().orElseThrow();
        trace.indexesOf(Event.ActStarted.class, started -> started.act().kind().changes() && !started.remedy())
                .filter(index -> index > request && !(cause == StopCause.HANG_UP && helpsMemberBack(index)))
                .forEach(index -> reporter.report(Invariant.NOTHING_BEGINS_AFTER_STOP, cause + ": " + placeAt(index)));
        for (String host : scenario.hosts()) {
            if (mustServe(host) && !trace.state().host(host).isServing()) {
                reporter.report(Invariant.STOP_LEAVES_NO_MEMBER_DOWN, cause + ": " + host);
            }
        }
        if (isUneventful() && trace.failure().equals(Optional.of(Failure.Kind.INTERRUPTED))) {
            trace.end().hosts().forEach(this::checkAttention);
        }
    }

    private void checkAttention(Event.HostSummary summary) {
        String host = summary.host();
        boolean serves = trace.state().host(host).isServing();
        boolean isLeftDown = !serves
                && reference.state().host(host).isServing()
                && trace.operations(host).noneMatch(Operation::isSecretControl);
        if (summary.standing() == Event.HostStatus.STUCK ? serves : isLeftDown) {
            reporter.report(Invariant.MEMBER_LEFT_DOWN_NEEDS_ATTENTION, cause + ": " + summary);
        }
    }

    private Place placeAt(int index) {
        return Trace.placeOf(((Trace.Logged) trace.entries().get(index)).event())
                .orElseThrow();
    }

    private boolean helpsMemberBack(int index) {
        Trace before = trace.prefix(index);
        return !before.state().host(placeAt(index).host()).isServing()
                || before.events(Event.BatchFailed.class).findAny().isPresent()
                || scenario.hosts().stream()
                        .anyMatch(host -> !before.state().host(host).isRunning() && endsPlayStopped(reference, host));
    }

    private static boolean endsPlayStopped(Trace run, String host) {
        return run.indexesOf(Event.HostDone.class, done -> done.host().equals(host))
                .anyMatch(index -> !run.prefix(index).state().host(host).isRunning());
    }

    private boolean mustServe(String host) {
        return isUneventful()
                && reference.state().host(host).isServing()
                && switch (cause) {
                    case HANG_UP -> true;
                    // A rollback covers one play, cannot know what a command has done, and must not install an outdated
                    // binary.
                    case OPERATOR ->
                        scenario.rollsBack()
                                && !endsPlayStopped(reference, host)
                                && trace.operations(host).noneMatch(Operation::isSecretControl)
                                && !trace.state().dataUpgraded();
                };
    }

    /** Whether the playbook succeeds, and no fault or bad file is in the way. */
    private boolean isUneventful() {
        return reference.failure().isEmpty()
                && scenario.faults().isEmpty()
                && reference
                        .operations()
                        .noneMatch(operation -> operation.after().files().containsValue(HostState.FAILS_TO_START)
                                || operation.after().files().containsValue(HostState.NEVER_SERVES));
    }

    void checkResumed() {
        // A command's edit is not rolled back, and a handover can revert an edit, so a repeated play may find other
        // files.
        if (!isUneventful()
                || scenario.rewritesConfig()
                || reference
                        .operations()
                        .anyMatch(operation -> operation.kind() == Operation.Kind.COMMAND
                                && !operation.before().equals(operation.after()))) {
            return;
        }
        for (String host : scenario.hosts()) {
            String expected = reference.state().host(host).summary();
            if (trace.failure().isPresent()
                    || !trace.state().host(host).summary().equals(expected)) {
                reporter.report(Invariant.STOPPED_RUN_RESUMES, cause + ": " + host + " should be " + expected);
            }
        }
    }
}
