package dev.rappel.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.report.EventText;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.TerminalCapabilities;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.jline.terminal.Size;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A run on a terminal that does not stay as it was. */
@Timeout(30)
@Tag("shell")
final class LiveRunViewTest {
    private static final Event STOPPING = new Event.StopRequested(Instant.EPOCH);

    private final List<Event> plain = new ArrayList<>();

    /** A terminal that can be hung up. */
    private static final class Line extends DumbTerminal {
        private volatile boolean gone;

        Line(OutputStream out) throws IOException {
            super("line", "ansi", new ByteArrayInputStream(new byte[0]), out, StandardCharsets.UTF_8);
        }

        @Override
        public Size getSize() {
            if (gone) {
                throw new UncheckedIOException(new IOException("Input/output error"));
            }
            return Size.of(80, 24);
        }
    }

    private LiveRunView view(Line line) {
        OutputSanitizer style =
                new OutputSanitizer(new TerminalCapabilities(false, StandardCharsets.UTF_8, 100), new KnownSecrets());
        return new LiveRunView(line, style, new EventText(style, false), Map::of, plain::add);
    }

    @Test
    void falls_back_to_plain_lines_when_the_terminal_is_gone() throws Exception {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        Line line = new Line(screen);
        try (LiveRunView view = view(line)) {
            view.on(STOPPING);
            assertThat(screen.toString(StandardCharsets.UTF_8)).contains("stopping");
            assertThat(plain).isEmpty();
            line.gone = true;
            view.on(STOPPING);
            view.pause();
            view.resume();
            view.on(STOPPING);
        }
        assertThat(plain).containsExactly(STOPPING, STOPPING);
    }

    @Test
    void a_wait_that_does_not_fit_after_its_task_is_shown_whole_below_it() throws Exception {
        String wait = "waiting for cluster and storage version 3.6 on etcd1, etcd2, etcd3";
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        try (LiveRunView view = view(new Line(screen))) {
            view.on(new Event.Progress(Instant.EPOCH, new Place(0, 0, 0, "etcd1", "Enable the downgrade"), wait));
        }
        assertThat(screen.toString(StandardCharsets.UTF_8)).contains("etcd1  Enable the downgrade", wait);
    }

    @Test
    void a_frozen_terminal_does_not_keep_it_from_closing() throws Exception {
        CountDownLatch thawed = new CountDownLatch(1);
        LiveRunView view = view(new Line(new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                try {
                    thawed.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
        }));
        Thread tells = Thread.ofPlatform().daemon().start(() -> view.on(STOPPING));
        while (tells.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        Thread.currentThread().interrupt();
        view.close();
        assertThat(Thread.interrupted()).isTrue();
        thawed.countDown();
    }
}
