package dev.rappel.engine.run.task;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.Liveness;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.ServiceWatch;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.task.ServiceQuery.Finding;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Checks that the services started by tasks are still up. A service may crash seconds after its start, and continuing
 * would take down the next host in the same way.
 *
 * <p>What it expects is a {@link ServiceWatch} in the ledger, so a resumed run expects the same. A watch covers the
 * service that a module names, or else the members that a guard has seen come back, or else the running units that a
 * roll has restarted. Thread-safe.
 */
public final class StartedServicesCheck {
    private final RunLog log;
    private final RunControl control;
    private final RunHosts hosts;
    private final RestartedUnitCheck units;
    private final ServiceQuery query;

    public StartedServicesCheck(
            RunLog log, RunControl control, RunHosts hosts, Guards guards, RestartedUnitCheck units) {
        this.log = log;
        this.control = control;
        this.hosts = hosts;
        this.units = units;
        this.query = new ServiceQuery(control, hosts, guards);
    }

    /** Journals what a change has left running, unless a killed run has done so. */
    <A extends Record, S> void watch(Attempt<A, S> attempt, Entry change, S state)
            throws Failure, InterruptedException {
        Optional<Entry> current = find(change).filter(entry -> entry.watch().isEmpty());
        if (current.isEmpty()) {
            return;
        }
        Optional<ServiceInstance> own = attempt.module().service(state, attempt.call());
        List<ServiceInstance> services;
        if (own.isEmpty()) {
            services = restarted(attempt, current.get(), state);
        } else if (own.get().needsProcess()) {
            services = List.of(own.get());
        } else {
            // Without a main PID, only the cgroup and the dependents show whether the unit works.
            List<ServiceInstance> running = running(attempt, List.of(own.get().name()));
            services = running.isEmpty() ? List.of(own.get()) : running;
        }
        if (!services.isEmpty()) {
            record(change, services);
        }
    }

    private Optional<Entry> find(Entry change) {
        return log.ledger().entries(change.place().host()).stream()
                .filter(entry -> entry.id() == change.id())
                .findFirst();
    }

    /** Returns the services to watch for a module that names none. */
    private <A extends Record, S> List<ServiceInstance> restarted(Attempt<A, S> attempt, Entry change, S state)
            throws Failure, InterruptedException {
        List<String> names = change.has(Entry.Mark.MEMBER_RETURNED)
                ? returnedMembers(change)
                : units.restartedInRoll(attempt, change);
        if (names.isEmpty()) {
            return List.of();
        }
        Optional<String> known = RestartedUnitCheck.runningInvocation(attempt, state)
                .filter(invocation -> !invocation.isEmpty() && names.size() == 1)
                .filter(_ -> names.equals(Subjects.units(change)));
        return known.isPresent()
                ? List.of(new ServiceInstance(
                        Optional.of(names.getFirst()), known.get(), OptionalInt.empty(), true, List.of()))
                : running(attempt, names);
    }

    private List<String> returnedMembers(Entry change) {
        return log.ledger().entries(change.place().host()).stream()
                .filter(entry -> entry.place().play() == change.place().play() && entry.id() <= change.id())
                .flatMap(entry -> entry.interruptions().stream())
                .filter(interruption ->
                        !interruption.down() && interruption.member().host().equals(change.on()))
                .map(interruption -> interruption.member().unit())
                .distinct()
                .toList();
    }

    /** Returns those of the units that are active. A member in a static pod, for example, has no unit. */
    private List<ServiceInstance> running(Attempt<?, ?> attempt, List<String> names)
            throws Failure, InterruptedException {
        List<ServiceInstance> services = new ArrayList<>();
        for (UnitStatus status : RunHosts.retryOnce(() -> UnitStatus.query(hosts.open(attempt), names))
                .values()) {
            if (status.isActive()) {
                ServiceInstance instance = status.instance();
                services.add(units.mustKeepProcess(attempt, status) ? instance.needingProcess() : instance);
            }
        }
        return services;
    }

    private void record(Entry change, List<ServiceInstance> services) {
        log.emit(new Event.ServicesSeen(log.now(), change.id(), services, false));
    }

    /** Follows a batch that has finished its play, so that what its later tasks have done is not taken for a crash. */
    public void settle(List<String> batch) throws InterruptedException {
        List<String> machines = batch.stream()
                .flatMap(host -> log.ledger().entries(host).stream())
                .map(entry -> log.machineOf(entry.on()))
                .distinct()
                .toList();
        var _ = control.each(machines, machine -> {
            for (Entry change : log.ledger().onMachine(machine)) {
                try {
                    var _ = expected(change);
                } catch (Failure unknown) {
                    // The next check meets it again, and reports it.
                }
            }
            return machine;
        });
    }

    /** Returns the services of a change that must be up now, and journals how later changes have altered that. */
    private List<ServiceInstance> expected(Entry change) throws Failure, InterruptedException {
        Optional<ServiceWatch> watch = change.watch()
                .filter(seen -> !seen.restored() && !seen.services().isEmpty());
        if (watch.isEmpty() || log.ledger().isHandlingFailure(change.place().host())) {
            return List.of();
        }
        List<Entry> later = log.changesOn(change.on()).stream()
                .filter(entry -> entry.id() > change.id())
                .toList();
        // A host in the middle of a play may have stopped the service until one of its next tasks.
        if (later.stream().anyMatch(entry -> entry.isOpen() || replaces(entry, change))) {
            return List.of();
        }
        List<Entry> unseen = later.stream()
                .filter(entry ->
                        entry.id() >= watch.get().nextEntry() && (entry.hasSideEffects() || stopsService(entry)))
                .toList();
        if (unseen.isEmpty()) {
            return watch.get().services();
        }
        List<ServiceInstance> services = afterSideEffects(change, watch.get().services(), unseen);
        record(change, services);
        return services;
    }

    /** Whether a change manages the same subject as an earlier one, and so decides what must run. */
    private static boolean replaces(Entry later, Entry earlier) {
        List<String> subjects = earlier.acts().stream().map(Act::place).toList();
        return later.acts().stream().map(Act::place).anyMatch(subjects::contains);
    }

    private static boolean stopsService(Entry change) {
        return change.acts().stream()
                .flatMap(act -> act.effects(Disruption.class))
                .anyMatch(disruption -> disruption.extent() == Disruption.Extent.LASTING
                        || disruption.extent() == Disruption.Extent.OUTAGE);
    }

    /** Whether a change may be the reason why a service is down, and may have meant that. */
    private static boolean mayHaveStopped(Entry change, Finding finding) {
        // A unit can fail while it stops. But a command that does not even name it has not meant to leave it failed.
        return stopsService(change)
                || (change.isIrreversible()
                        && (finding.liveness() != Liveness.FAILED
                                || Subjects.units(change)
                                        .contains(finding.before().name())));
    }

    /** Returns the services as later changes have left them, which may have restarted them in any way. */
    private List<ServiceInstance> afterSideEffects(Entry change, List<ServiceInstance> services, List<Entry> later)
            throws Failure, InterruptedException {
        List<Finding> findings;
        try {
            findings = query.observe(change, services);
        } catch (Failure unreachable) {
            if (later.stream().noneMatch(Entry::isIrreversible)) {
                throw unreachable;
            }
            return List.of(); // A command may have shut the host down.
        }
        List<ServiceInstance> expected = new ArrayList<>();
        for (Finding finding : findings) {
            if (!finding.liveness().isDown() && finding.liveness() != Liveness.CHANGING) {
                expected.add(finding.now());
            } else if (later.stream().noneMatch(entry -> mayHaveStopped(entry, finding))) {
                expected.add(finding.before());
            }
        }
        return Collections.unmodifiableList(expected);
    }

    /**
     * Returns the first failure for each of these hosts: of kind FAILED if a service is no longer up, and of kind
     * UNREACHABLE if that cannot be checked.
     */
    public SequencedMap<String, Failure> findCrashed(List<String> names) throws InterruptedException {
        return check(names, change -> change.watch().isPresent(), this::requireUp);
    }

    /** Like {@link #findCrashed} for the services of one play, but reports nothing, and omits hosts that cannot be checked. */
    public Set<String> hostsWithCrash(int play, List<String> names) throws InterruptedException {
        Predicate<Entry> watched =
                change -> change.place().play() == play && change.watch().isPresent();
        return check(names, watched, this::requireNoKnownCrash).keySet();
    }

    private void requireNoKnownCrash(Entry change) throws Failure, InterruptedException {
        List<Finding> findings;
        try {
            findings = query.observe(change, expected(change));
        } catch (Failure unknown) {
            return; // The host's tasks report it.
        }
        Optional<Failure> crash = firstCrash(findings);
        if (crash.isPresent()) {
            throw crash.get();
        }
    }

    private static Optional<Failure> firstCrash(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> !finding.liveness().isUp() && finding.liveness() != Liveness.UNKNOWN)
                .map(Finding::failure)
                .findFirst();
    }

    private interface ChangeCheck {
        void run(Entry change) throws Failure, InterruptedException;
    }

    private SequencedMap<String, Failure> check(List<String> names, Predicate<Entry> selected, ChangeCheck check)
            throws InterruptedException {
        Function<String, List<Entry>> changes = host -> log.ledger().entries(host).stream()
                .filter(selected.and(Entry::isInEffect))
                .toList();
        // With nothing to check, a late request to stop must not fail a run that has finished.
        List<String> due =
                names.stream().filter(host -> !changes.apply(host).isEmpty()).toList();
        return control.failuresOf(due, host -> {
            for (Entry change : changes.apply(host)) {
                check.run(change);
            }
        });
    }

    private void requireUp(Entry change) throws Failure, InterruptedException {
        List<Finding> findings;
        try {
            findings = query.observe(change, expected(change));
        } catch (Failure unknown) {
            String what = "cannot check that the service of \"%s\" is still up"
                    .formatted(change.place().title());
            if (unknown.kind() == Failure.Kind.UNREACHABLE) {
                throw log.secrets().mask(unknown.what(what).why(unknown.getMessage()));
            }
            // A later task may have withdrawn the privileges of this one.
            log.report(change.place(), what + ": " + unknown.getMessage());
            return;
        }
        Optional<Failure> crash = firstCrash(findings);
        if (crash.isPresent()) {
            throw fail(change, crash.get());
        }
    }

    /**
     * Finds the members that went down during a command, and whose units have failed. The next turn notices that, but
     * the last command of a run has none after it.
     */
    public SequencedMap<String, Failure> findFailedMembers(List<String> names) throws InterruptedException {
        return check(names, change -> change.hasUndeclaredInterruption() && change.leavesMemberDown(), change -> {
            for (Interruption interruption : change.interruptions()) {
                if (interruption.undeclared() && interruption.down()) {
                    requireNotFailed(change, interruption);
                }
            }
        });
    }

    private void requireNotFailed(Entry change, Interruption interruption) throws Failure, InterruptedException {
        Interruption.Member member = interruption.member();
        UnitStatus status;
        try {
            status = UnitStatus.query(hosts.connect(member.host(), interruption.user()), member.unit());
        } catch (Failure unreachable) {
            return; // The command may have shut the host down.
        }
        if (Liveness.of(Optional.empty(), status) == Liveness.FAILED) {
            throw fail(change, RestartedUnitCheck.notBack(member, status, "command"));
        }
    }

    private Failure fail(Entry change, Failure failure) {
        Failure masked = log.secrets().mask(failure);
        log.emit(new Event.TaskFailed(log.now(), change.place(), masked));
        return masked;
    }
}
