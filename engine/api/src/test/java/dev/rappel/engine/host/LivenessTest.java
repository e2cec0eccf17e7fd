package dev.rappel.engine.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ServiceInstance;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LivenessTest {
    private static final Map<String, Optional<ServiceInstance>> EARLIER = Map.of(
            "unseen", Optional.empty(),
            "expected", Optional.of(ServiceInstance.anyOf("db")),
            "running", seen("active MainPID=7 InvocationID=a NRestarts=0"),
            "flapped", seen("active MainPID=7 InvocationID=a NRestarts=3"),
            "counted", seen("active NRestarts=3"),
            "old systemd", seen("active MainPID=7"),
            "group", seen("active MainPID=0 InvocationID=a NRestarts=0 FailedDependent=db@1"));

    /** Parses an ActiveState, followed by other properties. */
    private static UnitStatus status(String text) {
        return new UnitStatus(
                "db",
                text == null
                        ? List.of()
                        : Stream.of(("ActiveState=" + text).split(" ")).toList());
    }

    private static Optional<ServiceInstance> seen(String text) {
        return Optional.of(status(text).instance());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        running     | active MainPID=7 InvocationID=a NRestarts=0                | UP
        running     | reloading MainPID=7 InvocationID=a NRestarts=0 Job=4       | UP
        # The daemon has replaced its own main process.
        running     | active MainPID=8 InvocationID=a NRestarts=0                | UP
        # A restart on request, or a reboot, resets the counter.
        running     | active MainPID=8 InvocationID=b NRestarts=0                | UP
        flapped     | active MainPID=8 InvocationID=b NRestarts=0                | UP
        flapped     | active MainPID=7 InvocationID=a NRestarts=3                | UP
        running     | active MainPID=8 InvocationID=b NRestarts=1                | RESPAWNED
        flapped     | active MainPID=8 InvocationID=b NRestarts=1                | RESPAWNED
        running     | activating InvocationID=b NRestarts=1 Job=4                | RESPAWNED
        counted     | active MainPID=8 InvocationID=b NRestarts=3                | UP
        counted     | active MainPID=8 InvocationID=b NRestarts=4                | RESPAWNED
        expected    | active MainPID=8 InvocationID=b NRestarts=4                | UP
        old systemd | active MainPID=7                                           | UP
        old systemd | active MainPID=8                                           | RESPAWNED
        old systemd | active MainPID=8 TriggeredBy=db.socket                     | UP
        running     | failed InvocationID=a                                      | FAILED
        unseen      | activating SubState=auto-restart                           | FAILED
        unseen      | activating SubState=auto-restart-queued Job=4              | FAILED
        running     | deactivating Result=exit-code                              | FAILED
        running     | deactivating Result=success                                | CHANGING
        unseen      | failed Job=4                                               | CHANGING
        running     | inactive Job=4                                             | CHANGING
        running     | active MainPID=0 Job=4                                     | CHANGING
        running     | activating InvocationID=b NRestarts=0                      | CHANGING
        running     | inactive Job=0                                             | STOPPED
        unseen      | inactive                                                   | STOPPED
        unseen      | inactive Type=oneshot                                      | IDLE
        unseen      | inactive LoadState=masked                                  | IDLE
        expected    | inactive Type=oneshot                                      | STOPPED
        running     | inactive LoadState=not-found                               | STOPPED
        running     | inactive TriggeredBy=db.socket                             | IDLE
        running     | inactive TriggeredBy=db.socket InvocationID=b NRestarts=1  | RESPAWNED
        running     | failed TriggeredBy=db.socket                               | FAILED
        running     | active MainPID=0 InvocationID=a                            | EXITED
        running     | active MainPID=0 InvocationID=a Populated=yes              | UP
        group       | active MainPID=0 InvocationID=a                            | UP
        group       | active MainPID=0 InvocationID=a FailedDependent=db@1       | UP
        group       | active MainPID=0 InvocationID=a FailedDependent=db@2       | DEPENDENT_FAILED
        expected    | active MainPID=0 InvocationID=a FailedDependent=db@2       | UP
        running     |                                                            | UNKNOWN
        """)
    void a_unit_is_judged_against_its_earlier_instance(String earlier, String now, Liveness expected) {
        assertThat(Liveness.of(Objects.requireNonNull(EARLIER.get(earlier)), status(now)))
                .isEqualTo(expected);
    }

    @Test
    void a_process_without_a_unit_must_stay_the_same() {
        ServiceInstance before = ServiceInstance.ofProcess("process 7");

        assertThat(Stream.of(Optional.of("process 7"), Optional.of("process 8"), Optional.<String>empty())
                        .map(now -> Liveness.of(before, UnitStatus.ofProcess(now))))
                .containsExactly(Liveness.UP, Liveness.RESPAWNED, Liveness.STOPPED);
    }
}
