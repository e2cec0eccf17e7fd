package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.Plan;
import java.util.HashSet;
import java.util.Set;

/** Checks which hooks the {@code undo} at the end of a trace runs, and in which order. */
record UndoHookChecks(Trace trace, Invariant.Reporter reporter) {
    void check() {
        Trace undo = trace.lastRun();
        Plan plan =
                undo.events(Event.RunStarted.class).findFirst().orElseThrow().plan();
        Set<String> due = new HashSet<>();
        plan.resumed().openHooks().forEach(open -> due.add(open.host()));
        for (Trace.Entry entry : undo.entries()) {
            switch (entry) {
                case Trace.Logged(Event.HooksProgressed hooks)
                when hooks.stage() == OpenHooks.Stage.CLOSED -> due.remove(hooks.host());
                case Trace.Logged(Event.HooksProgressed hooks)
                when hooks.stage() == OpenHooks.Stage.BEFORE_BEGUN ->
                    checkOrder(hooks.host(), due, plan, undo.initial());
                case Trace.Logged(Event.TaskStarted started)
                when isHook(started.place()) -> checkPlanned(started.place(), plan);
                case Trace.Logged(Event.TaskFailed failed)
                when isHook(failed.place()) && undo.failure().isEmpty() ->
                    reporter.report(Invariant.UNDO_RUNS_PLANNED_HOOKS, "succeeded despite " + failed.place());
                default -> {}
            }
        }
    }

    private static boolean isHook(Place place) {
        return ChangeWindow.HOOK_TASKS.contains(place.title());
    }

    private void checkOrder(String host, Set<String> due, Plan plan, ClusterState initial) {
        boolean wasDue =
                plan.resumed().openHooks().stream().anyMatch(open -> open.host().equals(host));
        if (wasDue || !initial.host(host).isServing()) {
            return;
        }
        due.stream()
                .filter(other -> initial.host(other).isServing())
                .forEach(other -> reporter.report(Invariant.UNDO_FINISHES_DUE_HOOKS_FIRST, host + " before " + other));
    }

    private void checkPlanned(Place place, Plan plan) {
        if (plan.plays()
                .get(place.play())
                .tasks()
                .get(place.task())
                .on(place.host())
                .isEmpty()) {
            reporter.report(Invariant.UNDO_RUNS_PLANNED_HOOKS, "not planned: " + place);
        }
    }
}
