package dev.rappel.engine.plan.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Upload;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ObservationBatchTest {
    private static final List<Script> SCRIPTS = Stream.of("a", "b", "c")
            .map(text -> Script.of(text, Duration.ofMinutes(1)))
            .toList();

    private long nanoTime;
    private final ObservationBatch batch =
            new ObservationBatch(new HostAccessWithPeers(new CountingHost(), List::of), SCRIPTS, () -> nanoTime);

    @Test
    void all_scripts_share_one_round_trip() throws Exception {
        assertThat(List.of(batch.next(), batch.next(), batch.next()))
                .extracting(ScriptResult::out)
                .containsExactly("a1", "b1", "c1");
    }

    @Test
    void the_remaining_scripts_run_again_once_their_results_are_old() throws Exception {
        assertThat(batch.next().out()).isEqualTo("a1");
        nanoTime += ObservationBatch.MAX_RESULT_AGE.toNanos() + 1;

        assertThat(batch.next().out()).isEqualTo("b2");
        assertThat(batch.next().out()).isEqualTo("c2");
    }

    /** Answers each script with its text and the number of the round trip. */
    private static final class CountingHost implements HostAccess {
        private int roundTrips;

        @Override
        public String name() {
            return "h1";
        }

        @Override
        public void observeAll(List<Script> scripts, Consumer<ScriptResult> replies) {
            roundTrips++;
            scripts.forEach(script -> replies.accept(new ScriptResult(0, script.text() + roundTrips, "")));
        }

        @Override
        public ScriptResult run(Script script) {
            roundTrips++;
            return new ScriptResult(0, script.text() + roundTrips, "");
        }

        @Override
        public void upload(Upload upload) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<byte[]> read(String path, long limit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ByteChannel connect(String address, int port, Duration deadline) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ConnectionCache connectionCache() {
            throw new UnsupportedOperationException();
        }
    }
}
