package dev.rappel.cli.terminal;

import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.jline.terminal.spi.SystemStream;
import org.jline.terminal.spi.TerminalProvider;
import org.jspecify.annotations.Nullable;

/** The terminal on standard input. Unlike {@link java.io.Console}, it is available wherever the output goes. */
final class TerminalInput {
    /** How long a program such as tee gets to show the lines that a question refers to. */
    private static final Duration PIPE_DELAY = Duration.ofMillis(200);

    private static final Charset CHARSET = Charset.forName(System.getProperty("stdin.encoding", "UTF-8"));
    private static final AnswerReader LINES = new AnswerReader(TerminalInput::readLine);

    private static final ReentrantLock TURN = new ReentrantLock(true);

    /** Exclusive use of the terminal. */
    interface Turn extends AutoCloseable {
        @Override
        void close();
    }

    private TerminalInput() {}

    /** Waits until earlier questions are answered. */
    static Turn takeTurn() throws InterruptedException {
        TURN.lockInterruptibly();
        return TURN::unlock;
    }

    /** Whether standard input is a terminal that has not hung up. */
    static boolean isPresent() {
        // Loading the native provider would slow down every run from a pipe or a timer.
        try {
            return !isPipeOrNull() && TerminalProvider.load("ffm").isSystemStream(SystemStream.Input);
        } catch (IOException | RuntimeException | LinkageError unsupported) {
            return OutputCapabilities.isTerminal();
        }
    }

    private static boolean isPipeOrNull() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/0")).toString().matches("pipe:.*|/dev/null");
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Returns the answer to a question; empty at the end of input. */
    static Optional<String> ask(String question, Optional<Duration> timeout)
            throws InterruptedException, TimeoutException {
        Optional<String> answer = Optional.empty();
        try (Turn _ = takeTurn();
                WaitLine.Pause _ = WaitLine.pause()) {
            if (!OutputCapabilities.isTerminal()) {
                Thread.sleep(PIPE_DELAY);
            }
            print(question + " ");
            answer = LINES.next(timeout);
            return answer;
        } finally {
            if (answer.isEmpty()) {
                print("\n"); // The cursor is still on the prompt line.
            }
        }
    }

    static Optional<String> ask(String question) throws InterruptedException {
        try {
            return ask(question, Optional.empty());
        } catch (TimeoutException never) {
            throw new IllegalStateException(never);
        }
    }

    /** Like {@link #ask}, without showing what is typed. Asks nothing if the echo cannot be turned off. */
    static Optional<String> askSecret(String question) throws InterruptedException {
        return askSecret(question, Optional.empty());
    }

    static Optional<String> askSecret(String question, Optional<Duration> timeout) throws InterruptedException {
        try (Turn _ = takeTurn()) {
            try {
                return stty("-echo", "echonl") ? ask(question, timeout) : Optional.empty();
            } catch (TimeoutException _) {
                return Optional.empty();
            } finally {
                boolean _ = stty("echo", "-echonl");
            }
        }
    }

    private static boolean stty(String echo, String newline) {
        try {
            return new ProcessBuilder("stty", echo, newline)
                            .inheritIO()
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException missing) {
            return false;
        }
    }

    private static void print(String text) {
        byte[] bytes = Streams.discarding().sanitize(text).getBytes(CHARSET);
        write(bytes, 0, bytes.length);
    }

    /** Writes to the terminal, or to standard error if the process has no controlling one. */
    static void write(byte[] bytes, int from, int count) {
        try (OutputStream terminal = new FileOutputStream("/dev/tty")) {
            terminal.write(bytes, from, count);
        } catch (IOException none) {
            System.err.write(bytes, from, count);
            System.err.flush();
        }
    }

    private static @Nullable String readLine() {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            for (int next = System.in.read(); next != '\n'; next = System.in.read()) {
                if (next < 0) {
                    return null;
                }
                line.write(next);
            }
            return line.toString(CHARSET);
        } catch (IOException hungUp) {
            return null;
        }
    }
}
