package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares a run that was killed and resumed with the same run without the kill. */
record ResumeChecks(Trace reference, Trace killed, Trace resumed, Invariant.Reporter reporter) {
    void check() {
        if (!isComparable()) {
            return;
        }
        compare(Invariant.RESUME_HAS_SAME_EXIT_CODE, Trace::failure);
        for (String host : reference.initial().hosts().keySet()) {
            compare(
                    Invariant.RESUME_HAS_SAME_STATE,
                    trace -> host + " " + trace.state().host(host).summary());
            boolean withStarts = !savesRestart(host);
            compare(Invariant.RESUME_HAS_SAME_WORK, trace -> work(trace, host, withStarts));
        }
    }

    /** A plan that finds a member down repeats its finished restarts. One that is made after the repair need not. */
    private boolean savesRestart(String host) {
        return !reference.lastRun().initial().host(host).isRunning()
                && killed.state().host(host).isRunning()
                && work(resumed, host, true).size()
                        < work(reference, host, true).size();
    }

    /** A resumed run observes the hosts again and has a plan of its own. In six cases it may rightly end otherwise. */
    private boolean isComparable() {
        // It repairs what has happened from outside, where its plan allows that; the first run may not have.
        if (externalEvents(killed).findAny().isPresent()
                || Stream.concat(externalEvents(reference), externalEvents(resumed))
                        .anyMatch(kind -> kind != Operation.Kind.DISCONNECT)
                || !statesAtDisconnect(reference).equals(statesAtDisconnect(resumed))) {
            return false;
        }
        // It repeats an edit that a change of leader has reverted; the first run fails there, or does not notice.
        if (killed.initial().hosts().keySet().stream().anyMatch(sinceStart(killed)::hasRevertedEdit)) {
            return false;
        }
        // It cannot tell whether a command or a change of leader has overwritten an edit, and assumes the worse.
        // So does a reference that is itself the resume of a failed run.
        if (Stream.of(resumed, reference)
                        .filter(trace -> trace.events(Event.RunStarted.class).count() > 1)
                        .anyMatch(trace -> trace.events(Event.ChangeOverwritten.class)
                                .findAny()
                                .isPresent())
                && resumed.operations()
                        .anyMatch(operation -> operation.kind() == Operation.Kind.COMMAND
                                && HostState.SERVICE_FILES.stream().anyMatch(operation::writes))) {
            return false;
        }
        // Its plan shows, and so approves, a command's side effect that the first plan could not foresee.
        if (wasStoppedByApproval(sinceStart(reference))
                && sinceStart(killed).events(Event.BatchFailed.class).findAny().isEmpty()) {
            return false;
        }
        // Its plan sees a member that a command has left down, and is blocked where the first run fails.
        if (resumed.wasRefused()
                && reference.failure().isPresent()
                && killed.operations().anyMatch(Operation::isSecretControl)) {
            return false;
        }
        // It orders the hosts that have not begun by its own plan, so a failure finds other hosts finished.
        return reference.failure().isEmpty() || hasSameOrder();
    }

    /** A fault strikes after a task's first step in a run, which after a kill may be that of a later loop item. */
    private static List<String> statesAtDisconnect(Trace trace) {
        return trace.operations()
                .filter(operation -> operation.kind() == Operation.Kind.DISCONNECT)
                .map(operation -> operation.host() + operation.after().summary())
                .toList();
    }

    private static Stream<Operation.Kind> externalEvents(Trace trace) {
        return trace.operations().map(Operation::kind).filter(Operation.Kind::isExternal);
    }

    /** Whether a task was refused before it started a change, and not by its module. */
    private static boolean wasStoppedByApproval(Trace run) {
        return run.events(Event.TaskFailed.class)
                .filter(failed -> failed.failure().kind() != Failure.Kind.UNREACHABLE && !failed.rescuable())
                .anyMatch(failed -> run.events(Event.ChangeStarted.class)
                        .noneMatch(started -> started.place().equals(failed.place())));
    }

    /** Returns the part of a trace that starts with the run that was killed first. */
    private Trace sinceStart(Trace trace) {
        return trace.from(reference.size() - reference.lastRun().size());
    }

    private boolean hasSameOrder() {
        boolean hasOtherTurns =
                reference.events(Event.PlayStarted.class).anyMatch(started -> reference.takesTurns(started.play()))
                        && leadersWhenPlanned(sinceStart(resumed)).distinct().count() > 1;
        // Its plan may be certain of a restart that the first plan was not, and then holds the leader back earlier.
        if (hasOtherTurns || (holdsLeaderBack(resumed) && !holdsLeaderBack(reference))) {
            return false;
        }
        List<?> expected = batches(reference);
        List<?> actual = batches(resumed);
        int common = Math.min(expected.size(), actual.size());
        return expected.subList(0, common).equals(actual.subList(0, common));
    }

    private static boolean holdsLeaderBack(Trace trace) {
        return trace.lastRun()
                .events(Event.RunStarted.class)
                .flatMap(started -> started.plan().plays().stream())
                .flatMap(play -> play.rewritingMembers().stream())
                .anyMatch(member -> member.leads() && member.certain());
    }

    private static Stream<String> leadersWhenPlanned(Trace trace) {
        return trace.indexesOf(Event.RunStarted.class, _ -> true)
                .mapToObj(start -> trace.prefix(start).state().leader());
    }

    /** Lists the batches of the reference's run in the order in which they first started. */
    private List<?> batches(Trace trace) {
        return sinceStart(trace)
                .events(Event.BatchStarted.class)
                .map(batch -> List.of(batch.play(), batch.hosts()))
                .distinct()
                .toList();
    }

    private void compare(Invariant invariant, Function<Trace, Object> aspect) {
        Object expected = aspect.apply(reference);
        Object actual = aspect.apply(resumed);
        if (!expected.equals(actual)) {
            reporter.report(invariant, "without the kill: " + expected + "\nwith it: " + actual);
        }
    }

    /**
     * Lists the commands, starts and restarts on a host, each with the state that it left. One whose end a kill kept
     * out of the journal may be repeated at once; such a repetition is not listed.
     */
    private static List<String> work(Trace trace, String host, boolean withStarts) {
        List<String> work = new ArrayList<>();
        boolean isOpen = false;
        String task = "";
        for (Trace.Entry entry : trace.entries()) {
            if (entry instanceof Operation operation
                    && operation.host().equals(host)
                    && (operation.kind() == Operation.Kind.COMMAND
                            || (withStarts && operation.kind().isStart()))) {
                String line = String.join(
                        " ",
                        host,
                        operation.task(),
                        operation.subject(),
                        operation.after().summary());
                if (!isOpen || !line.equals(work.getLast())) {
                    work.add(line);
                }
                isOpen = true;
                task = operation.task();
            } else if (entry instanceof Trace.Logged(Event event)
                    && (event instanceof Event.TaskFailed || (event instanceof Event.ActEnded ended && !ended.remedy()))
                    && Trace.placeOf(event)
                            .filter(place -> place.host().equals(host))
                            .map(Place::title)
                            .equals(Optional.of(task))) {
                isOpen = false;
            }
        }
        return work;
    }
}
