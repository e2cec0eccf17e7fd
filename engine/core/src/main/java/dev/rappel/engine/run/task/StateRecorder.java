package dev.rappel.engine.run.task;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.ProbeResult;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Probe;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.States.Aspect;
import dev.rappel.engine.undo.SubjectQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Journals the {@link HostRecord}s from which a rollback is planned. A state that cannot be observed stays unknown. */
public final class StateRecorder {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private record Machine(int play, String host, String on) {}

    private final RunLog log;
    private final RunPlaybook playbook;
    private final RunHosts hosts;
    private final Set<Machine> observed = ConcurrentHashMap.newKeySet();

    /** The machines on which the run has started no service since their running services were recorded. */
    private final Set<Machine> undisturbed = ConcurrentHashMap.newKeySet();

    /** By machine, the planned units whose last record the run has not outdated. Each edit queries only the others. */
    private final Map<Machine, Set<String>> current = new ConcurrentHashMap<>();

    public StateRecorder(RunLog log, RunPlaybook playbook, RunHosts hosts) {
        this.log = log;
        this.playbook = playbook;
        this.hosts = hosts;
    }

    /** A play that another playbook takes back cannot be undone, and the guards check its members. */
    private boolean isNeeded(int play) {
        return log.scope() == WriteScope.HOSTS && playbook.rollback(play).isEmpty();
    }

    void beforeChange(Attempt<?, ?> attempt, List<Act> acts, Undo undo) throws InterruptedException {
        Machine machine = new Machine(attempt.place().play(), attempt.place().host(), attempt.on());
        beforePlay(attempt, machine);
        if (undo instanceof Undo.Steps
                && !acts.stream().allMatch(Entry::isServiceControl)
                && undisturbed.add(machine)) {
            beforeEdit(attempt, machine);
        }
        if (acts.stream()
                .anyMatch(act -> Entry.loadsService(act)
                        || (!Entry.stopsService(act) && !Subjects.units(act).isEmpty()))) {
            undisturbed.remove(machine);
        }
        // A command may have restarted any unit.
        acts.forEach(act -> current(machine)
                .removeIf(unit ->
                        undo instanceof Undo.Impossible || Subjects.units(act).contains(unit)));
    }

    private Set<String> current(Machine machine) {
        return current.computeIfAbsent(machine, _ -> ConcurrentHashMap.newKeySet());
    }

    /** Records which services run, so that a rollback can tell the run's earlier starts from those that load this edit. */
    private void beforeEdit(Attempt<?, ?> attempt, Machine machine) throws InterruptedException {
        Place place = attempt.place();
        if (log.scope() != WriteScope.HOSTS || log.ledger().isHandlingFailure(place.host())) {
            return;
        }
        Map<String, RunAs> starts = plannedStarts(attempt);
        if (!isNeeded(place.play()) && starts.isEmpty()) {
            return;
        }
        starts.keySet().removeAll(current(machine));
        try {
            List<HostRecord.State> states = observe(attempt, starts, Aspect.INVOCATIONS);
            current(machine).addAll(starts.keySet());
            if (!states.isEmpty()) {
                log.emit(new Event.StatesRecorded(
                        log.now(), new HostRecord(place.host(), attempt.on(), HostRecord.Moment.EDIT, states)));
            }
        } catch (Failure unknown) {
            // The change meets the same failure, and reports it.
        }
    }

    private Map<String, RunAs> plannedStarts(Attempt<?, ?> attempt) {
        return new PlannedStarts(playbook, attempt.place().host())
                .from(attempt.place().play(), attempt.on());
    }

    /** Tries again after a lost connection, because the host may be back for the change. */
    private List<HostRecord.State> observe(Attempt<?, ?> attempt, Map<String, RunAs> starts, Aspect... aspects)
            throws Failure, InterruptedException {
        return RunHosts.retryOnce(
                () -> SubjectQuery.before(hosts.open(attempt), List.of(aspects), starts, log.secrets()));
    }

    /** Records the services and the checks of a machine, unless the play has changed it for this host already. */
    private void beforePlay(Attempt<?, ?> attempt, Machine machine) throws InterruptedException {
        Place place = attempt.place();
        if (log.ledger().isHandlingFailure(place.host())
                || !observed.add(machine)
                || log.ledger().open(place.host()).stream()
                        .anyMatch(entry -> entry.on().equals(attempt.on()))
                || !isNeeded(place.play())) {
            return;
        }
        try {
            Map<String, RunAs> starts = plannedStarts(attempt);
            List<HostRecord.State> states = observe(attempt, starts, Aspect.MACHINE, Aspect.UNITS, Aspect.INVOCATIONS);
            current(machine).addAll(starts.keySet());
            undisturbed.add(machine);
            List<HostRecord.Check> checks = new ArrayList<>();
            for (HostRecord.Check check :
                    attempt.on().equals(place.host()) ? checks(place) : List.<HostRecord.Check>of()) {
                if (holds(check)) {
                    checks.add(check);
                }
            }
            Duration soak = playbook.play(place.play()).strategy().soak();
            log.emit(new Event.StatesRecorded(
                    log.now(),
                    new HostRecord(place.host(), attempt.on(), HostRecord.Moment.BEFORE, 0, states, checks, soak)));
        } catch (Failure unknown) {
            // The change meets the same failure, and reports it.
        }
    }

    /** Returns the conditions that the host waits for in this play and the later ones, as far as they are known. */
    private List<HostRecord.Check> checks(Place place) {
        return playbook.plan().plays().stream()
                .filter(play -> play.number() >= place.play() && play.hosts().contains(place.host()))
                .flatMap(play -> playbook.play(play.number()).tasks().stream()
                        .filter(task ->
                                Probe.class.isAssignableFrom(task.module().record())
                                        && playbook.module(task).isReadOnly(task.argumentSources()))
                        .flatMap(task -> playbook.ignoringConditions(play.number(), task, place.host())))
                .filter(call -> call.call().secret().isEmpty())
                .flatMap(call -> ((Probe) call.call().args())
                                .waitsFor()
                                .map(condition -> new HostRecord.Check(call.on(), call.privileges(), condition))
                                .stream())
                .distinct()
                .toList();
    }

    private boolean holds(HostRecord.Check check) throws InterruptedException {
        try {
            return ProbeResult.of(check.condition(), hosts.connect(check.on(), check.user()), PROBE_TIMEOUT)
                    .satisfied();
        } catch (Failure unknown) {
            return false;
        }
    }

    /** Records the subjects of a host's changes, once the play has no more tasks for it. */
    public void afterPlay(int play, String host) throws InterruptedException {
        List<Entry> open = log.ledger().open(host);
        if (open.isEmpty() || !isNeeded(play)) {
            return;
        }
        // A command may also have edited what an earlier play has written.
        boolean all = open.stream().anyMatch(entry -> entry.hasSideEffects() || entry.isReverting());
        Map<String, List<Entry>> byMachine = (all ? log.ledger().entries(host) : open)
                .stream()
                        .filter(entry -> !entry.isReverting() && !entry.onlyRead())
                        .collect(Collectors.groupingBy(Entry::on, LinkedHashMap::new, Collectors.toList()));
        for (var machine : byMachine.entrySet()) {
            try {
                List<HostRecord.State> states = SubjectQuery.after(machine.getValue(), hosts::connect, log.secrets());
                if (!states.isEmpty()) {
                    log.emit(new Event.StatesRecorded(
                            log.now(), new HostRecord(host, machine.getKey(), HostRecord.Moment.AFTER, states)));
                }
            } catch (Failure unknown) {
                // An undo then relies on what each change has recorded.
            }
        }
    }

    /** Returns the check of what {@link #afterPlay} has recorded. */
    public LoadedFilesCheck loadedFiles(RunControl control) {
        return new LoadedFilesCheck(log, control, playbook, hosts);
    }
}
