package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.keys.SshAlgorithms;
import dev.rappel.engine.text.LocalPaths;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A process of the installed ssh that holds one connection. It ends with Rappel, however that ends: see {@code master.sh}. */
final class OpenSshMaster implements AutoCloseable {
    private static final String SCRIPT = ShellResource.compact(OpenSshMaster.class, "master.sh");
    private static final String ASKPASS = ShellResource.compact(OpenSshMaster.class, "askpass.sh");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** What ssh does during a login, in order. */
    sealed interface Event {}

    record Line(String text) implements Event {}

    /** A request that needs no answer, such as to touch a security key. */
    record Notice(String text) implements Event {}

    record Question(String text) implements Event {}

    record Exited() implements Event {}

    record TimedOut() implements Event {}

    private final Process process;

    /** Marks the lines of {@code askpass.sh}, which a host's banner could otherwise imitate. */
    private final String mark;

    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private volatile Optional<Path> socket = Optional.empty();
    private volatile boolean connected;

    private OpenSshMaster(Process process, String mark) {
        this.process = process;
        this.mark = mark;
    }

    static OpenSshMaster start(String destination, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "rappel-ssh", ASKPASS, destination));
        command.addAll(options);
        ProcessBuilder builder = LocalPaths.process(command);
        String mark = UUID.randomUUID().toString();
        builder.environment().put("RAPPEL_SSH_MARK", mark);
        OpenSshMaster master = new OpenSshMaster(builder.start(), mark);
        Threads.start("ssh log", master::read);
        return master;
    }

    private void read() {
        try (BufferedReader log = process.errorReader(StandardCharsets.UTF_8)) {
            try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
                socket = Optional.ofNullable(out.readLine()).map(Path::of);
            }
            log.lines().filter(_ -> !connected).map(this::parse).forEach(events::add);
        } catch (IOException | UncheckedIOException _) {
            // The process was killed.
        } finally {
            events.add(new Exited());
        }
    }

    private Event parse(String line) {
        String[] words = line.split(" ", 3);
        if (words.length < 3 || !words[0].equals(mark)) {
            return new Line(line);
        }
        String text = new String(Base64.getMimeDecoder().decode(words[2]), StandardCharsets.UTF_8);
        return words[1].equals("none") ? new Notice(text) : new Question(text);
    }

    /** @param end the value of {@link System#nanoTime} at which to give up */
    Event next(long end) throws InterruptedException {
        for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
            // The log need not end with ssh, because a proxy command may keep it open.
            boolean exited = !process.isAlive();
            Event event = events.poll(Math.min(left, POLL_INTERVAL.toNanos()), TimeUnit.NANOSECONDS);
            if (event != null || exited) {
                return Objects.requireNonNullElseGet(event, Exited::new);
            }
        }
        return new TimedOut();
    }

    void answer(String text) throws IOException {
        process.getOutputStream().write((text.lines().findFirst().orElse("") + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    boolean isListening() {
        return socket.filter(Files::exists).isPresent();
    }

    /** Hands the process over to a transport, which ends it. */
    MuxTransport connect() throws IOException {
        MuxTransport transport = MuxTransport.open(SshAlgorithms.offered(), socket.orElseThrow(), this::end);
        connected = true;
        return transport;
    }

    private void end() {
        try {
            process.getOutputStream().close();
        } catch (IOException _) {
            // It has ended already.
        }
    }

    /** Ends the process, unless a transport has it. */
    @Override
    public void close() {
        if (!connected) {
            end();
        }
    }
}
