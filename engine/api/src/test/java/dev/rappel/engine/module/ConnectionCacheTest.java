package dev.rappel.engine.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class ConnectionCacheTest {
    private final ConnectionCache kept = new ConnectionCache();
    private final List<String> ended = new ArrayList<>();
    private int made;

    private final class Line implements AutoCloseable {
        private final String name;
        private boolean works = true;

        private Line(String name) {
            this.name = name;
            made++;
        }

        @Override
        public void close() {
            ended.add(name);
        }
    }

    private Line line(String of) throws Failure, InterruptedException {
        return kept.get("line", of, Line.class, l -> l.works, () -> new Line(of));
    }

    @Test
    void an_entry_is_created_once() throws Exception {
        assertThat(line("pid 1")).isSameAs(line("pid 1"));
        assertThat(made).isEqualTo(1);
        assertThat(ended).isEmpty();
    }

    @Test
    void find_ignores_the_inputs() throws Exception {
        assertThat(kept.find("line", Line.class)).isEmpty();
        Line first = line("pid 1");
        assertThat(kept.find("line", Line.class)).contains(first);
        kept.close();
        assertThat(kept.find("line", Line.class)).isEmpty();
    }

    @Test
    void changed_inputs_replace_and_close_the_entry() throws Exception {
        Line first = line("pid 1");
        assertThat(line("pid 2")).isNotSameAs(first);
        assertThat(ended).containsExactly("pid 1");
    }

    @Test
    void an_unusable_entry_is_recreated() throws Exception {
        Line first = line("pid 1");
        first.works = false;
        assertThat(line("pid 1")).isNotSameAs(first);
        assertThat(ended).containsExactly("pid 1");
    }

    @Test
    void a_failed_creation_is_retried() throws Exception {
        assertThatThrownBy(() -> kept.get("line", "pid 1", Line.class, l -> true, () -> {
                    throw Failure.of(Failure.Kind.FAILED, "refused");
                }))
                .isInstanceOf(Failure.class);
        assertThat(line("pid 1").name).isEqualTo("pid 1");
    }

    @Test
    void entries_are_closed_with_the_connection_and_recreated() throws Exception {
        Line first = line("pid 1");
        kept.close();
        assertThat(ended).containsExactly("pid 1");
        assertThat(line("pid 1")).isNotSameAs(first);
    }

    @Test
    void release_does_not_wait_for_an_entry_being_created() throws Exception {
        Line old = line("pid 1");
        CountDownLatch making = new CountDownLatch(1);
        CountDownLatch connected = new CountDownLatch(1);
        AtomicReference<Line> fresh = new AtomicReference<>();
        Thread maker = Thread.ofVirtual().start(() -> {
            try {
                fresh.set(kept.get("other", "pid 1", Line.class, l -> l.works, () -> {
                    making.countDown();
                    connected.await();
                    return new Line("other");
                }));
            } catch (Failure | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        making.await();
        Thread breaking = Thread.ofVirtual().start(kept::close);
        assertThat(breaking.join(Duration.ofSeconds(10))).isTrue();
        assertThat(ended).containsExactly(old.name);
        connected.countDown();
        maker.join();
        assertThat(kept.get("other", "pid 1", Line.class, l -> l.works, () -> new Line("again")))
                .isSameAs(fresh.get());
    }
}
