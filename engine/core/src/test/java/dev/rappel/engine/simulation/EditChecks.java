package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that no run succeeds after a change of leader has reverted an edit which a member was then to load. */
record EditChecks(Scenario scenario, Trace trace, Invariant.Reporter reporter) {
    void check() {
        if (trace.failure().isEmpty()) {
            scenario.hosts().forEach(this::checkStarts);
        }
    }

    private void checkStarts(String host) {
        Optional<Operation> edit = Optional.empty();
        List<String> missed = new ArrayList<>();
        Map<String, Place> places = new HashMap<>();
        boolean isNewRun = false;
        for (Trace.Entry entry : trace.entries()) {
            if (entry instanceof Trace.Logged(Event event) && event instanceof Event.RunStarted) {
                isNewRun = true;
            } else if (entry instanceof Trace.Logged(Event.ActStarted started)
                    && started.place().host().equals(host)) {
                places.put(started.place().title(), started.place());
            } else if (entry instanceof Trace.Logged(Event.UndoStepStarted undo)
                    && undo.place().host().equals(host)) {
                edit = edit.filter(write -> !write.task().equals(undo.place().title()));
            } else if (entry instanceof Trace.Logged(Event.TaskEnded ended)
                    && ended.place().host().equals(host)
                    && ended.end() == Event.TaskEnd.SAME) {
                // An edit is not missed if a later task of the playbook would replace it, and finds its own content
                // there.
                edit = edit.filter(write -> !replacesConfigAfter(ended.place().title(), write));
            } else if (entry instanceof Operation operation && operation.host().equals(host)) {
                if (operation.writes(HostState.CONFIG)) {
                    edit = Optional.of(operation).filter(write -> write.kind().isChange() && write.succeeded());
                } else if (operation.kind().isChange()
                        && operation.after().invocation() != operation.before().invocation()) {
                    if (isNewRun) {
                        // This start makes up for those of a run that failed or was killed.
                        missed.clear();
                        isNewRun = false;
                    }
                    // A resumed run may repeat a restart, which was never meant to load the edit of a task after it.
                    edit.filter(write -> places.get(write.task()).isBefore(places.get(operation.task())))
                            .filter(write -> misses(operation, write))
                            .ifPresent(write -> missed.add(operation + " after " + write));
                }
            }
        }
        missed.forEach(start -> reporter.report(Invariant.RESTART_LOADS_EDITS, start));
    }

    private boolean replacesConfigAfter(String task, Operation edit) {
        return scenario.plays().stream()
                .flatMap(Scenario.PlaySpec::calls)
                .dropWhile(call -> !call.name().equals(edit.task()))
                .skip(1)
                .anyMatch(call -> call.name().equals(task)
                        && call.module().equals("put")
                        && call.arguments().contains("path: " + HostState.CONFIG + ","));
    }

    private boolean misses(Operation start, Operation edit) {
        // A documented limit: what a command of an earlier play has written is not checked.
        boolean isUnchecked =
                edit.kind() == Operation.Kind.COMMAND && scenario.playOf(edit.task()) < scenario.playOf(start.task());
        return !isUnchecked
                && !start.after().file(HostState.CONFIG).equals(edit.after().file(HostState.CONFIG));
    }
}
