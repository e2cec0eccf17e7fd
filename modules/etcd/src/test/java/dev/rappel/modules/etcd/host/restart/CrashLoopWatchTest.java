package dev.rappel.modules.etcd.host.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.UnitHere;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CrashLoopWatchTest {
    private static final String JOURNAL = "journalctl() { echo 'panic: no such device'; }";
    private final CrashLoopWatch watch = new CrashLoopWatch("etcd");

    @Test
    void the_third_crash_is_reported_with_the_log(@TempDir Path directory) throws Exception {
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            host.programs(JOURNAL + "\nsystemctl() { cat " + directory + "/state; }");
            for (int start : List.of(1, 1, 1, 2)) {
                Files.writeString(
                        directory.resolve("state"),
                        "SubState=auto-restart\nExecMainStartTimestampMonotonic=" + start + "\n");
                watch.check(host);
            }
            Files.writeString(directory.resolve("state"), "SubState=auto-restart\nExecMainStartTimestampMonotonic=3\n");
            assertThatExceptionOfType(Failure.class)
                    .isThrownBy(() -> watch.check(host))
                    .satisfies(
                            failure -> assertThat(failure.why()).isEqualTo("it keeps crashing: panic: no such device"));
        }
    }

    @Test
    void a_failed_unit_is_reported_unless_a_start_is_queued(@TempDir Path directory) throws Exception {
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            host.programs(JOURNAL + "\nsystemctl() { echo SubState=failed; echo Job=7; }");
            watch.check(host);
            host.programs(JOURNAL + "\nsystemctl() { echo SubState=failed; echo Job=; }");
            assertThatExceptionOfType(Failure.class)
                    .isThrownBy(() -> watch.check(host))
                    .satisfies(failure -> assertThat(failure.why()).contains("does not restart it", "no such device"));
        }
    }
}
