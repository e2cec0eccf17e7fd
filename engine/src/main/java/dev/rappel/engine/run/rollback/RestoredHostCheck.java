package dev.rappel.engine.run.rollback;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.ProbeResult;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.WaitCondition;
import dev.rappel.engine.plan.undo.Reversal;
import dev.rappel.engine.plan.undo.SubjectQuery;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks a host after its changes were reverted as a play checks it on the way forward: its packages are as before, the
 * services that ran before are running, and the {@code wait_for} conditions that held before hold, throughout the soak.
 */
final class RestoredHostCheck {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration SOAK_INTERVAL = Duration.ofSeconds(10);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    private final RunLog log;
    private final RunControl control;
    private final RunHosts hosts;
    private final List<Reversal.Expected> expected;

    /** The InvocationID with which each unit was first seen, by machine and name. */
    private final Map<List<String>, String> invocations = new HashMap<>();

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
            if (machine.soak().isPositive()) {
                soak(machine);
            }
        }
    }

    private void soak(Reversal.Expected machine) throws Failure, InterruptedException {
        Place place = machine.change().place();
        log.emit(new Event.SoakStarted(log.now(), place.play(), machine.soak()));
        for (Duration left = machine.soak(); left.isPositive(); left = left.minus(SOAK_INTERVAL)) {
            pause(Collections.min(List.of(left, SOAK_INTERVAL)));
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
                        .why(probe.seen() + " after " + waited + "s");
            }
            log.progress(
                    place,
                    "waiting for %s, as before the run (%ds of %ds)"
                            .formatted(condition.subject(), waited / 10 * 10, condition.timeout()));
            pause(POLL_INTERVAL);
        }
    }

    private void pause(Duration time) throws Failure {
        try {
            control.runInterruptibly(() -> control.pause(time));
        } catch (InterruptedException stopped) {
            throw Failure.of(Failure.Kind.STUCK, "the changes were reverted, but the check was stopped on request");
        }
    }

    /** Also notices a service that has crashed since the last call, even if systemd has started it again. */
    void requireStates() throws Failure, InterruptedException {
        for (Reversal.Expected machine : expected) {
            List<String> subjects = Stream.of(
                            machine.packages().stream().map(Subjects.PackageChange::subject),
                            machine.running().stream().map(SubjectQuery::unit),
                            machine.ranBefore().stream().limit(1).map(_ -> SubjectQuery.UNITS))
                    .flatMap(Function.identity())
                    .toList();
            if (subjects.isEmpty()) {
                continue;
            }
            Map<String, HostRecord.State> now = RunHosts.retryOnce(
                    () -> SubjectQuery.observe(hosts.open(machine.change()), subjects, log.secrets()));
            Optional<Subjects.PackageChange> unrestored = machine.findUnrestored(now);
            if (unrestored.isPresent()) {
                throw Failure.of(Failure.Kind.STUCK, unrestored.get().subject() + " is not as before the run")
                        .why("all rollback steps completed");
            }
            String on = machine.change().on();
            for (String unit : machine.running()) {
                HostRecord.State state = Objects.requireNonNull(now.get(SubjectQuery.unit(unit)));
                String active = state.get("ActiveState");
                if (!active.matches("active|reloading|refreshing")) {
                    throw down(
                            on,
                            unit,
                            state.get("SubState").startsWith("auto-restart")
                                    ? "it keeps crashing"
                                    : "its state is " + active);
                } else if (!invocations
                        .computeIfAbsent(List.of(on, unit), _ -> state.get("InvocationID"))
                        .equals(state.get("InvocationID"))) {
                    throw down(on, unit, "it has exited since the rollback, and was started again");
                }
            }
            for (String unit : machine.ranBefore()) {
                if (Objects.requireNonNull(now.get(SubjectQuery.UNITS))
                        .get(unit)
                        .equals("failed")) {
                    throw down(on, unit, "it has failed");
                }
            }
        }
    }

    private static Failure down(String on, String unit, String why) {
        return Failure.of(Failure.Kind.STUCK, unit + " ran before the run, and does not now")
                .why(why)
                .help("see its log on %s: journalctl -u %s".formatted(on, unit));
    }
}
