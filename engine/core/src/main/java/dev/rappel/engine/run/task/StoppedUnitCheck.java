package dev.rappel.engine.run.task;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.Invocations;
import dev.rappel.engine.undo.States;
import dev.rappel.engine.undo.SubjectQuery;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Requires a unit that a task has stopped to be still down while the following tasks work on its host. A crash between
 * two tasks costs the run only a reconnect, but the boot starts the unit, and so may a socket or a colleague: a command
 * would then move the data of a running service, and {@code state: started} would leave it with its old files.
 */
public final class StoppedUnitCheck {
    private final RunLog log;
    private final RunPlaybook playbook;
    private final RunHosts hosts;

    /** By machine, the units that this run has stopped and is to start again. It spares other acts a scan of the ledger. */
    private final Map<String, Set<String>> pausedUnits = new ConcurrentHashMap<>();

    public StoppedUnitCheck(RunLog log, RunPlaybook playbook, RunHosts hosts) {
        this.log = log;
        this.playbook = playbook;
        this.hosts = hosts;
    }

    /**
     * Queries the host if a later task is to start the unit again, or if the host was out of sight: its connection was
     * lost, or a killed run has made the stop.
     */
    void require(Attempt<?, ?> attempt, Act act, HostAccess host) throws Failure, InterruptedException {
        Place place = attempt.place();
        boolean wasLost = hosts.lostConnections(attempt.on()) > 0;
        Ledger resumed = playbook.plan().resumed();
        PlannedStarts starts = new PlannedStarts(playbook, place.host());
        Set<String> paused = pausedUnits.computeIfAbsent(attempt.on(), _ -> ConcurrentHashMap.newKeySet());
        Subjects.units(act).forEach(paused::remove);
        boolean hasPaused = !paused.isEmpty();
        if (Entry.stopsService(act)) {
            Subjects.units(act).stream()
                    .filter(unit -> starts.startsAfter(unit, place))
                    .forEach(paused::add);
        }
        if (!act.kind().changes()
                || (!wasLost && !hasPaused && resumed.entries().isEmpty())
                || log.ledger().isHandlingFailure(place.host())
                || log.ledger().isUndo()
                || attempt.task().hook().isPresent()) {
            return;
        }
        List<Entry> changes = log.changesOn(attempt.on());
        Map<String, Entry> stops = lastingStops(changes);
        Subjects.units(act).forEach(stops::remove);
        stops.values().removeIf(stop -> !stop.place().isBefore(place));
        stops.entrySet()
                .removeIf(stop ->
                        log.ledger().isSincePlan(stop.getValue()) && !wasLost && !paused.contains(stop.getKey()));
        stops.entrySet()
                .removeIf(stop ->
                        starts.mayStartBetween(stop.getKey(), stop.getValue().place(), place));
        if (stops.isEmpty()) {
            return;
        }
        States now = SubjectQuery.observe(
                host,
                stops.keySet().stream().map(Subject.Unit::new).toList(),
                List.of(States.Aspect.INVOCATIONS),
                log.secrets());
        for (var stop : stops.entrySet()) {
            if (hasStarted(now.of(new Subject.Unit(stop.getKey()))) && !mayBeIntended(stop.getValue(), changes, now)) {
                throw Failure.of(Failure.Kind.REFUSED, stop.getKey() + " has started again on " + attempt.on())
                        .why(
                                "\"%s\" had stopped it; the host may have rebooted, or a socket, another unit or a person has started it"
                                        .formatted(stop.getValue().place().title()))
                        .help(
                                stop.getValue().isIrreversible()
                                        ? "a finished command is not repeated: stop the unit again before you resume"
                                        : "");
            }
        }
    }

    /** Early in a boot, the start is only queued. */
    private static boolean hasStarted(HostRecord.State unit) {
        return Set.of("active", "activating", "reloading").contains(unit.get("ActiveState"))
                || (unit.get("ActiveState").equals("inactive")
                        && !unit.get("Job").matches("0?"));
    }

    /** Returns the units that these changes leave stopped, each with its stop. */
    private static Map<String, Entry> lastingStops(List<Entry> changes) {
        Map<String, Entry> stops = new LinkedHashMap<>();
        for (Entry change : changes) {
            for (Act act : change.acts()) {
                if (act.reboots()) {
                    stops.clear();
                } else if (change.state() == Entry.State.DONE
                        && Entry.stopsService(CommandRules.withInferredEffects(act))) {
                    Subjects.units(act).forEach(unit -> stops.put(unit, change));
                } else {
                    Subjects.units(act).forEach(stops::remove);
                }
            }
        }
        return stops;
    }

    /** Whether a command, a package or another unit's start may have started the unit, rather than a boot. */
    private boolean mayBeIntended(Entry stop, List<Entry> changes, States now) {
        return changes.stream().anyMatch(change -> change.id() > stop.id() && change.hasSideEffects())
                && Invocations.before(stop, log.ledger().records(stop.place().host()))
                        .filter(Invocations.of(now)::hasBootedSince)
                        .isEmpty();
    }
}
