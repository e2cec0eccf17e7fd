package dev.rappel.engine.run;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.journal.LedgerFold;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the services that a run has stopped, and that it has yet to start again. Performs no I/O. */
record PendingStarts(LedgerFold ledger, Plan plan) {
    /** Whether a host's member is not back yet, or a remaining task of its play starts a unit that it has stopped. */
    boolean isPendingInPlay(String host) {
        return !ledger.awaited(host).isEmpty()
                || ledger.open(host).stream()
                        .anyMatch(stop -> pendingStart(stop)
                                .filter(start -> start.play() == stop.place().play())
                                .isPresent());
    }

    /** Whether a start is ahead that its host cannot reach alone: one in a later play, or the end of an outage. */
    boolean needWholeRun() {
        return !plan.resumed().isReverting() && ledger.all().stream().anyMatch(this::needsWholeRun);
    }

    private boolean needsWholeRun(Entry stop) {
        Optional<Place> start = pendingStart(stop);
        if (start.isEmpty()) {
            return false;
        }
        // A resumed run has to get to the stopped host first.
        boolean isFromEarlierRun = !ledger.isSincePlan(stop);
        return isOutage(stop) || start.get().play() > stop.place().play() || isFromEarlierRun;
    }

    /**
     * Returns the hosts on which a service is not up that the run has taken down, and did not mean to leave down.
     *
     * @param services as observed at the end of the run
     */
    Set<String> hostsLeftDown(List<EndState.Service> services) {
        Set<String> notUp = services.stream()
                .filter(service -> !service.condition().isUp())
                .map(EndState.Service::host)
                .collect(Collectors.toSet());
        return ledger.all().stream()
                .filter(stop -> stop.isInEffect() && notUp.contains(stop.on()))
                .filter(stop -> (stop.isOpen() && stop.leavesMemberDown())
                        || pendingStart(stop).isPresent())
                .map(stop -> stop.place().host())
                .collect(Collectors.toSet());
    }

    /** Returns the task that ends a stop, unless the run has passed it. */
    private Optional<Place> pendingStart(Entry stop) {
        boolean isStop = stop.acts().stream().anyMatch(Entry::stopsService);
        Optional<Place> start;
        if (isOutage(stop) || (isStop && stop.leavesMemberDown())) {
            start = nextStart(stop.place());
        } else if (isStop && stop.interruptions().isEmpty() && !stop.isReverting()) {
            start = nextStartOfUnit(stop);
        } else {
            return Optional.empty();
        }
        return start.filter(Predicate.not(ledger::hasPassed));
    }

    private boolean isOutage(Entry stop) {
        boolean allowsOutage = plan.plays().stream()
                .anyMatch(play -> play.number() == stop.place().play() && play.allowsOutage());
        return stop.acts().stream().anyMatch(act -> act.causesOutage() || (allowsOutage && Entry.stopsService(act)));
    }

    /** Returns the first task after a stop that starts something on its host. If the plan shows none, any unpredictable one may. */
    private Optional<Place> nextStart(Place stop) {
        return tasksAfter(
                        stop,
                        outcome ->
                                !UpcomingStart.startsOf(outcome.changingActs()).isEmpty())
                .findFirst()
                .or(() -> tasksAfter(stop, PlannedOutcome::isUnpredictable).max(Place.PLAYBOOK_ORDER));
    }

    /** Without a guard, only a planned start shows that a unit is meant to run again. A task that is known later may be one. */
    private Optional<Place> nextStartOfUnit(Entry stop) {
        Set<Disruption.Target> stopped = stop.acts().stream()
                .flatMap(act -> act.effects(Disruption.class))
                .map(Disruption::target)
                .collect(Collectors.toSet());
        return tasksAfter(
                        stop.place(),
                        outcome -> UpcomingStart.startsOf(outcome.changingActs()).stream()
                                .anyMatch(start -> stopped.contains(start.target())))
                .findFirst()
                .or(() -> tasksAfter(stop.place(), PlannedOutcome.Later.class::isInstance)
                        .filter(task -> task.play() == stop.place().play())
                        .max(Place.PLAYBOOK_ORDER));
    }

    private Stream<Place> tasksAfter(Place stop, Predicate<PlannedOutcome> wanted) {
        return plan.plays().stream()
                .flatMap(play -> play.tasks().stream()
                        .filter(task -> !task.readOnly()
                                && !task.onFailure()
                                && task.hook().isEmpty())
                        .filter(task -> task.iterations(stop.host()).stream().anyMatch(wanted))
                        .map(task -> new Place(play.number(), task.number(), 0, stop.host(), "")))
                .filter(stop::isBefore);
    }
}
