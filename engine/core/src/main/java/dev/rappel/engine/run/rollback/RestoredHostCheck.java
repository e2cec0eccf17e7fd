package dev.rappel.engine.run.rollback;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.Liveness;
import dev.rappel.engine.host.ProbeResult;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.ServiceWatch;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.module.WaitCondition;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.SoakTimer;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.undo.Reversal;
import dev.rappel.engine.undo.States;
import dev.rappel.engine.undo.SubjectQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks a host after its changes were reverted as a play checks it on the way forward: its packages are as before, the
 * services that ran before are running, and the {@code wait_for} conditions that held before hold, throughout the soak.
 */
final class RestoredHostCheck {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    private final RunLog log;
    private final RunControl control;
    private final RunHosts hosts;
    private final List<Reversal.Expected> expected;

    RestoredHostCheck(RunLog log, RunControl control, RunHosts hosts, Reversal reversal) {
        this.log = log;
        this.control = control;
        this.hosts = hosts;
        this.expected = reversal.expected();
    }

    /** @throws Failure of kind STUCK if the host is not as before */
    void verify() throws Failure, InterruptedException {
        for (Reversal.Expected machine : expected) {
            for (HostRecord.Check check : machine.checks()) {
                await(machine.change().place(), check);
            }
        }
        requireStates();
        for (Reversal.Expected machine : expected) {
            if (machine.soak().isPositive()
                    && !log.ledger()
                            .isRollingBackForStop(machine.change().place().host())) {
                soak(machine);
            }
        }
    }

    private void soak(Reversal.Expected machine) throws Failure, InterruptedException {
        Place place = machine.change().place();
        SoakTimer timer = new SoakTimer(log, control, place.play(), machine.soak());
        while (unlessStopped(timer::awaitCheck)) {
            requireStates();
        }
        hosts.logIn(machine.change().on());
        for (HostRecord.Check check : machine.checks()) {
            await(place, check);
        }
    }

    private void await(Place place, HostRecord.Check check) throws Failure, InterruptedException {
        WaitCondition condition = check.condition();
        TimeSource.Stopwatch watch = control.stopwatch();
        while (true) {
            ProbeResult probe = ProbeResult.of(condition, hosts.open(place, check.on(), check.user()), PROBE_TIMEOUT);
            if (probe.satisfied()) {
                return;
            }
            requireStates();
            long waited = watch.elapsed().toSeconds();
            if (waited >= condition.timeout()) {
                throw Failure.of(
                                Failure.Kind.STUCK,
                                "the check of " + condition.subject() + " held before the run, and fails now")
                        .why(probe.seen() + " after " + waited + "s")
                        .help(skipAdvice(condition.subject()).strip());
            }
            log.progress(
                    place,
                    "waiting for %s, as before the run (%ds of %ds)"
                            .formatted(condition.subject(), waited / 10 * 10, condition.timeout()));
            boolean _ = unlessStopped(() -> {
                control.runInterruptibly(() -> control.pause(POLL_INTERVAL));
                return true;
            });
        }
    }

    private String skipAdvice(String subject) {
        return log.ledger().isUndo()
                ? "\nto go on without it, resume with --skip " + ShellWords.join(List.of(subject))
                : "";
    }

    private static boolean unlessStopped(RunControl.Wait<Boolean, Failure> wait) throws Failure {
        try {
            return wait.end();
        } catch (InterruptedException stopped) {
            throw Failure.of(Failure.Kind.STUCK, "the changes were reverted, but the check was stopped on request");
        }
    }

    /** Also notices a service that has crashed since the first call, even if systemd has started it again. */
    void requireStates() throws Failure, InterruptedException {
        for (Reversal.Expected machine : expected) {
            List<Subject.OsPackage> packages =
                    machine.packages().stream().map(Subject.OsPackage::of).toList();
            List<States.Aspect> units = machine.ranBefore().isEmpty() ? List.of() : List.of(States.Aspect.UNITS);
            States now = packages.isEmpty() && units.isEmpty()
                    ? new States()
                    : RunHosts.retryOnce(
                            () -> SubjectQuery.observe(hosts.open(machine.change()), packages, units, log.secrets()));
            Optional<PackageChange> unrestored = machine.findUnrestored(now);
            if (unrestored.isPresent()) {
                throw Failure.of(
                                Failure.Kind.STUCK,
                                Subject.OsPackage.of(unrestored.get()).text() + " is not as before the run")
                        .why("all rollback steps completed");
            }
            // A unit that the run has not touched may have been stopped since, and matters only if it has failed.
            Stream<String> failed = machine.ranBefore().stream()
                    .filter(unit -> now.of(States.Aspect.UNITS).get(unit).equals("failed"));
            requireUp(
                    machine.change(),
                    Stream.concat(machine.running().stream(), failed).distinct().toList());
        }
    }

    /** Journals how the units were first seen, so that a kill does not hide a crash. */
    private void requireUp(Entry change, List<String> units) throws Failure, InterruptedException {
        if (units.isEmpty()) {
            return;
        }
        List<ServiceInstance> seen = log.ledger().entries(change.place().host()).stream()
                .filter(entry -> entry.id() == change.id())
                .flatMap(entry -> entry.watch().stream())
                .filter(ServiceWatch::restored)
                .flatMap(watch -> watch.services().stream())
                .toList();
        List<ServiceInstance> all = new ArrayList<>(seen);
        for (UnitStatus status : RunHosts.retryOnce(() -> UnitStatus.query(hosts.open(change), units))
                .values()) {
            Optional<ServiceInstance> before = seen.stream()
                    .filter(service -> service.name().equals(status.unit()))
                    .findFirst();
            Liveness liveness = Liveness.of(before.orElseGet(() -> ServiceInstance.anyOf(status.unit())), status);
            if (!liveness.isUp()) {
                Failure down = status.failure(status.unit() + " ran before the run, and is not up now", liveness);
                throw Failure.of(Failure.Kind.STUCK, down.what())
                        .why(down.why())
                        .help("see its log on %s: journalctl -u %s".formatted(change.on(), status.unit())
                                + skipAdvice(status.unit()))
                        .evidence(down.evidence());
            } else if (before.isEmpty()) {
                all.add(status.instance());
            }
        }
        if (all.size() > seen.size()) {
            log.emit(new Event.ServicesSeen(log.now(), change.id(), all, true));
        }
    }
}
