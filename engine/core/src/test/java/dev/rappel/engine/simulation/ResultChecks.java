package dev.rappel.engine.simulation;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.OpenHooks;
import java.util.List;

/** Compares the result of a run that has not succeeded with what has happened on the hosts. */
record ResultChecks(Trace trace, Invariant.Reporter reporter) {

    void check() {
        List<Operation> operations = trace.lastRun().operations().toList();
        if (trace.failure().isEmpty()) {
            return;
        }
        EndState result = trace.end().state();
        result.services().forEach(this::checkService);
        checkStatuses();
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            if (operation.kind().isChange() && operation.succeeded()) {
                checkChange(operation, operations.subList(i, operations.size()), result);
            }
        }
    }

    /** A status covers the runs that this one continues. */
    void checkStatuses() {
        if (!trace.wasRefused()) {
            trace.end().hosts().forEach(this::checkStatus);
        }
    }

    private void checkStatus(Event.HostSummary summary) {
        String host = summary.host();
        if (summary.standing() == Event.HostStatus.DONE || summary.standing() == Event.HostStatus.UNTOUCHED) {
            require(!isBetweenHooks(host), host + " is called " + summary.standing() + " between its hooks");
        }
        if (summary.standing() == Event.HostStatus.DONE) {
            require(hasFinishedLastBegunPlay(host), host + " is called done before it has finished the latest play");
        } else if (summary.standing() == Event.HostStatus.UNTOUCHED) {
            trace.operations(host)
                    .filter(this::isWriteInPlace)
                    .forEach(write -> require(false, host + " is called untouched after " + write));
        }
    }

    private boolean isBetweenHooks(String host) {
        return trace.events(Event.HooksProgressed.class)
                .filter(hooks -> hooks.host().equals(host))
                .reduce((_, later) -> later)
                .filter(last -> last.stage() != OpenHooks.Stage.CLOSED)
                .isPresent();
    }

    /** Every simulated play has all hosts. */
    private boolean hasFinishedLastBegunPlay(String host) {
        int play = trace.events(Event.BatchStarted.class)
                .mapToInt(Event.BatchStarted::play)
                .max()
                .orElse(0);
        return trace.events(Event.HostDone.class).anyMatch(done -> done.host().equals(host) && done.play() == play);
    }

    private boolean isWriteInPlace(Operation operation) {
        if (operation.kind() != Operation.Kind.WRITE || !operation.succeeded()) {
            return false;
        }
        String content = trace.state().host(operation.host()).file(operation.subject());
        return content.equals(operation.after().file(operation.subject()))
                && !content.equals(trace.initial().host(operation.host()).file(operation.subject()));
    }

    private void checkService(EndState.Service service) {
        HostState host = trace.state().host(service.host());
        require(
                switch (service.condition()) {
                    case SERVING -> host.isServing();
                    case REFUSES_WRITES, RUNNING -> host.isRunning();
                    case DOWN -> !host.isServing();
                    case UNKNOWN ->
                        trace.operations(service.host())
                                .anyMatch(operation -> operation.kind() == Operation.Kind.DISCONNECT);
                },
                service + ", but it is " + host.summary());
    }

    private void checkChange(Operation change, List<Operation> since, EndState result) {
        boolean reverted = lists(result.reverted(), change);
        boolean stays = lists(result.remaining(), change);
        List<Operation> later = since.stream()
                .filter(operation -> operation.host().equals(change.host()))
                .toList();
        boolean wasRestored = later.stream()
                .anyMatch(operation -> operation.kind() == Operation.Kind.RESTORE_FILE
                        && operation.succeeded()
                        && operation.task().equals(change.task()));
        boolean isInPlace = later.stream()
                        .allMatch(operation -> operation
                                .after()
                                .file(change.subject())
                                .equals(change.after().file(change.subject())))
                && !trace.hasRevertedEdit(change.host());
        require(
                switch (change.kind()) {
                    case COMMAND -> stays && !reverted;
                    case WRITE -> (reverted || stays) && (reverted || !wasRestored) && (stays || !isInPlace);
                    case STOP ->
                        stays
                                || (reverted
                                        && later.stream()
                                                .anyMatch(operation ->
                                                        operation.after().isRunning()));
                    default -> reverted || stays;
                },
                change + "; " + result);
        require(
                !change.interruptsMember()
                        || result.services().stream()
                                .anyMatch(service -> service.host().equals(change.host())),
                "the member is not listed after " + change);
    }

    private static boolean lists(List<EndState.Work> acts, Operation change) {
        return acts.stream()
                .anyMatch(
                        work -> work.host().equals(change.host()) && work.task().equals(change.task()));
    }

    private void require(boolean holds, String details) {
        if (!holds) {
            reporter.report(Invariant.RESULT_IS_TRUE, details);
        }
    }
}
