package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resume.ResumeHazards;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks what a trace's latest run does about the commands and the handlers that an earlier run has not finished. */
record CutOffChecks(Trace trace, Invariant.Reporter reporter) {
    void checkCommands() {
        Trace run = trace.lastRun();
        Plan plan = run.events(Event.RunStarted.class).findFirst().orElseThrow().plan();
        Set<Place> cutOff = cutOffCommands(trace.prefix(trace.size() - run.size()), plan);
        List<String> accepted = Stream.concat(
                        plan.hazards().stream(),
                        run.events(Event.HazardAccepted.class).map(Event.HazardAccepted::hazard))
                .filter(hazard -> hazard.name().equals(ResumeHazards.REPEATED_COMMAND.name()))
                .flatMap(hazard -> hazard.hosts().stream())
                .toList();
        run.events(Event.ActStarted.class)
                .filter(started -> !started.remedy() && cutOff.contains(started.place()))
                .filter(started -> !accepted.contains(started.place().host()) && !neverReportsChange(started.place()))
                .forEach(started -> report("nobody was asked about " + started.place()));
        accepted.stream()
                .filter(host -> cutOff.stream().noneMatch(place -> place.host().equals(host)))
                .forEach(host -> report("no command was cut off on " + host));
    }

    /** Returns the commands whose last attempt has begun, and has neither ended nor failed on a reachable host. */
    private static Set<Place> cutOffCommands(Trace past, Plan plan) {
        Set<Place> open = new HashSet<>();
        for (Event event : past.events(Event.class).toList()) {
            switch (event) {
                case Event.ActStarted started when !started.remedy() -> open.add(started.place());
                case Event.ActEnded ended when !ended.remedy() -> open.remove(ended.place());
                case Event.ActRefused refused -> open.remove(refused.place());
                case Event.ChangeFailed failed
                when isFailureOfCommand(past, failed) -> open.remove(placeBefore(past, failed));
                default -> {}
            }
        }
        open.removeIf(place -> !plan.plays()
                .get(place.play())
                .tasks()
                .get(place.task())
                .module()
                .equals("exec"));
        return open;
    }

    private static boolean isFailureOfCommand(Trace past, Event.ChangeFailed failed) {
        return upTo(past, failed)
                .operations(placeBefore(past, failed).host())
                .reduce((_, later) -> later)
                .filter(last -> last.kind() == Operation.Kind.DISCONNECT || last.kind() == Operation.Kind.BOOT)
                .isEmpty();
    }

    /** With one fork, a failure is that of the act which has started last. */
    private static Place placeBefore(Trace past, Event.ChangeFailed failed) {
        return upTo(past, failed)
                .events(Event.ActStarted.class)
                .toList()
                .getLast()
                .place();
    }

    private static Trace upTo(Trace past, Event.ChangeFailed failed) {
        return past.prefix(
                past.indexesOf(Event.ChangeFailed.class, failed::equals).min().orElseThrow());
    }

    private boolean neverReportsChange(Place place) {
        return trace.events(Event.TaskStarted.class)
                .filter(started -> started.place().equals(place))
                .flatMap(started -> started.invocation().stream())
                .anyMatch(call -> call.has(Invocation.Trait.NEVER_REPORTS_CHANGE));
    }

    /** @param reference the same run without the kill, which has succeeded */
    void checkHandlers(Trace reference) {
        Plan plan = reference
                .events(Event.RunStarted.class)
                .findFirst()
                .orElseThrow()
                .plan();
        Set<Place> ended = trace.events(Event.TaskEnded.class)
                .filter(task -> task.end() != Event.TaskEnd.SKIPPED)
                .map(Event.TaskEnded::place)
                .collect(Collectors.toSet());
        reference
                .events(Event.ActEnded.class)
                .map(Event.ActEnded::place)
                .filter(place -> !plan.plays()
                        .get(place.play())
                        .tasks()
                        .get(place.task())
                        .follows()
                        .isEmpty())
                .filter(place -> !ended.contains(place))
                .forEach(place -> reporter.report(Invariant.NEW_RUN_EXECUTES_OWED_HANDLERS, place.toString()));
    }

    private void report(String details) {
        reporter.report(Invariant.CUT_OFF_COMMAND_NEEDS_ACCEPTANCE, details);
    }
}
