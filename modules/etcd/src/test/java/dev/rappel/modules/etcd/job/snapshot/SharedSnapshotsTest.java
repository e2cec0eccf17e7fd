package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Notices;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class SharedSnapshotsTest {
    private final SharedSnapshots shared = new SharedSnapshots();

    private static SnapshotResult from(String host, Runnable starting) {
        starting.run();
        Path file = Path.of(host);
        return new SnapshotResult(
                new StoredSnapshot(file, "job", "9", List.of(), "3.6.0", StoredSnapshot.Losses.NONE, 1, Instant.EPOCH),
                new SnapshotFile(file, 0, ""),
                host,
                false,
                Optional.empty(),
                SnapshotResult.Pruning.NONE,
                List.of(),
                OtherSnapshots.NONE,
                Notices.NONE);
    }

    /** Returns the source of the snapshot that a second host gets if it asks while the first is at work. */
    private String secondHost(String request, boolean afterStart) throws Exception {
        FutureTask<SnapshotResult> second =
                new FutureTask<>(() -> shared.take("9", request, starting -> from("b", starting)));
        shared.take("9", "request", starting -> {
            if (afterStart) {
                starting.run();
            }
            Thread thread = Thread.ofPlatform().start(second);
            while (thread.getState() != Thread.State.WAITING && !second.isDone()) {
                Thread.sleep(1);
            }
            return from("a", afterStart ? () -> {} : starting);
        });
        return second.get().host();
    }

    @Test
    void a_host_shares_only_an_equal_snapshot_that_starts_after_it_has_asked() throws Exception {
        assertThat(secondHost("request", false)).isEqualTo("a");
        assertThat(secondHost("request", true)).isEqualTo("b");
        assertThat(secondHost("another request", false)).isEqualTo("b");
    }
}
