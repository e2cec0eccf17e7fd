package dev.rappel.cli.terminal;

import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.run.control.StopCause;
import dev.rappel.engine.secret.KnownSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jline.utils.Signals;
import org.jspecify.annotations.Nullable;

/**
 * Handles SIGINT, SIGTERM and SIGHUP. The first of them interrupts the command, which then stops at a safe point. Only a
 * second SIGINT exits immediately, and lists the unfinished changes.
 */
public final class SignalHandling {
    private static final int TERMINATED = 143;

    private final Thread command;
    private final IntConsumer halt;
    private final AtomicInteger stopRequests = new AtomicInteger();
    private final AtomicReference<@Nullable StopCause> cause = new AtomicReference<>();
    private volatile CompletableFuture<Void> listening = CompletableFuture.completedFuture(null);
    private volatile boolean terminated;
    private volatile Supplier<List<String>> unfinished = List::of;
    private volatile KnownSecrets secrets = new KnownSecrets();
    private volatile Optional<NextCommand> resume = Optional.empty();

    /**
     * Creates a handler that interrupts the given command thread.
     *
     * @param halt exits the process immediately with the given code
     */
    SignalHandling(Thread command, IntConsumer halt) {
        this.command = command;
        this.halt = halt;
    }

    /** Installs the signal handlers for a command running on the given thread. */
    public static SignalHandling of(Thread command) {
        SignalHandling signals = new SignalHandling(command, Runtime.getRuntime()::halt);
        // In the background, because JLine takes longer to register its first handler than argument
        // parsing
        // takes. An earlier signal simply kills the process, which has not changed anything yet.
        signals.listening = CompletableFuture.runAsync(signals::listen, task -> Threads.start("signals", task));
        return signals;
    }

    private void listen() {
        Object _ = Signals.register("INT", this::requestStop);
        Object _ = Signals.register("TERM", this::terminate);
        Object _ = Signals.register("HUP", this::hangUp);
    }

    /** Returns an instance that installs no handlers. */
    public static SignalHandling none() {
        return new SignalHandling(Thread.currentThread(), Runtime.getRuntime()::halt);
    }

    /**
     * Registers the supplier of unfinished changes. Blocks until the signal handlers are installed, so that no change
     * starts without them.
     *
     * @param unfinished supplies one line per change that was started but neither finished nor rolled back
     */
    public void trackUnfinished(Supplier<List<String>> unfinished, KnownSecrets known) {
        listening.join();
        this.secrets = known;
        this.unfinished = unfinished;
    }

    boolean isStopRequested() {
        return terminated || stopRequests.get() > 0;
    }

    /** Sets the command that an abort prints from now on. */
    public void resumeWith(NextCommand command) {
        resume = Optional.of(command);
    }

    /** Returns the command's exit code, with 143 instead of 130 if it was stopped by SIGTERM. */
    public int code(int code) {
        return terminated && code == ExitCode.INTERRUPTED.number() ? TERMINATED : code;
    }

    /** Handles SIGTERM like a hang-up. A supervisor may send it twice, to the process and to its group. */
    void terminate() {
        terminated = terminated || stopRequests.get() == 0;
        hangUp();
    }

    /** Handles SIGHUP by stopping the command at a safe point. A closed terminal never causes an immediate exit. */
    void hangUp() {
        interrupt(StopCause.HANG_UP);
    }

    /** Returns why the command was interrupted. */
    public StopCause cause() {
        return Objects.requireNonNullElse(cause.get(), StopCause.HANG_UP);
    }

    /** Interrupts the command at most once, because a second interrupt could abort its cleanup. */
    private void interrupt(StopCause why) {
        if (cause.compareAndSet(null, why)) {
            command.interrupt();
        }
    }

    void requestStop() {
        if (stopRequests.incrementAndGet() == 1) {
            interrupt(StopCause.OPERATOR);
            return;
        }
        int code = ExitCode.INTERRUPTED.number();
        try {
            code = reportAbort();
        } finally {
            halt.accept(code);
        }
    }

    private int reportAbort() {
        List<String> changes = unfinished.get();
        List<String> lines = new ArrayList<>(List.of("", "rappel: aborted"));
        if (!changes.isEmpty()) {
            lines.add("  why:  started but neither finished nor rolled back:");
            changes.forEach(line -> lines.add("        " + line));
            lines.add("        commands may still be running on these hosts");
        }
        resume.ifPresent(command -> lines.add("  help: resume: " + command.line()));
        TimedWrite.attempt(() -> lines.forEach(Streams.standardError().hiding(secrets)::println));
        return (changes.isEmpty() ? ExitCode.INTERRUPTED : ExitCode.NEEDS_A_PERSON).number();
    }

    /** Implemented by the root command, which installs the signal handlers. */
    public interface Source {
        SignalHandling signals();
    }
}
