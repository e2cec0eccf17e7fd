package dev.rappel.modules.systemd;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.modules.Countdown;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Observes a unit again until the job in flight no longer decides what a task has to do. A stop and the first half of a
 * restart look alike, so acts planned during either would not be the ones that the run needs.
 *
 * @param wanted the task's {@code state}; empty if nothing is waited for
 * @param deadline how long to wait for a unit
 */
public record SettledUnitReader<S>(
        ObservationMethod.Scripted<S> query,
        Function<S, UnitState> unitOf,
        Optional<SystemdArguments.State> wanted,
        Function<UnitState, Duration> deadline)
        implements ObservationMethod.Reader<S> {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    public ObservationMethod<S> observation() {
        return new ObservationMethod.Scripted<>(query.script(), this);
    }

    @Override
    public S read(ScriptResult reply) throws Failure {
        return query.reader().read(reply);
    }

    @Override
    public S read(ScriptResult reply, HostAccess host) throws Failure, InterruptedException {
        Countdown time = Countdown.stopwatch(host);
        S state = read(reply);
        while (mustWait(unitOf.apply(state))) {
            UnitState unit = unitOf.apply(state);
            Duration limit = deadline.apply(unit);
            String now = UnitWatch.describeState(unit.properties());
            if (time.elapsed().compareTo(limit) > 0) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                "systemd is still busy with " + unit.unit() + " after " + DurationText.print(limit))
                        .why("it is " + now)
                        .help("check `systemctl list-jobs`, and try again when the job has finished");
            }
            host.reportProgress("waiting for an earlier job of %s (%s/%ss): it is %s"
                    .formatted(unit.unit(), time.elapsed().toSeconds(), limit.toSeconds(), now));
            host.pause(POLL_INTERVAL);
            state = read(host.run(query.script()));
        }
        return state;
    }

    /** A start may never finish, and the task may be the fix. Only a reload needs to know its result. */
    private boolean mustWait(UnitState unit) {
        return wanted.filter(state -> unit.stopping() || (state == SystemdArguments.State.RELOADED && unit.underWay()))
                .isPresent();
    }
}
