package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A module's access to one host, as the user that the current task runs as.
 *
 * <p>Each call costs at least one round trip. A call fails with kind {@link
 * Failure.Kind#UNREACHABLE} if the connection is lost; the outcome on the host is then unknown
 * until it is observed again. An interrupted call kills the processes that it started on the host.
 */
public interface HostAccess {
    /** The host's name in the inventory. */
    String name();

    /** Whether this is the control machine, reached without SSH. */
    default boolean isLocal() throws Failure, InterruptedException {
        return false;
    }

    /** Runs a script to completion. A non-zero exit status is returned, not thrown. */
    ScriptResult run(Script script) throws Failure, InterruptedException;

    /** Runs a script, and also passes its output to the listener if the connection supports that. */
    default ScriptResult run(Script script, OutputListener listener) throws Failure, InterruptedException {
        return run(script);
    }

    /** Runs a user's command, whose output a verbose run shows as it arrives unless the task has secrets. */
    default ScriptResult runShowingOutput(Script script) throws Failure, InterruptedException {
        return run(script);
    }

    /**
     * Runs read-only scripts in order, batched into one round trip where possible.
     *
     * @param replies receives each result as it arrives; nothing more is delivered after a failure
     */
    default void observeAll(List<Script> scripts, Consumer<ScriptResult> replies) throws Failure, InterruptedException {
        for (Script script : scripts) {
            replies.accept(run(script));
        }
    }

    /**
     * Announces read-only scripts that are about to be run and small files that are about to be read, so that one round
     * trip answers them all. Nothing else depends on the announcement.
     */
    default void prefetch(List<Script> scripts, List<String> files) throws Failure, InterruptedException {}

    /**
     * Like {@link #prefetch}, for what will be asked right after a step: the step's round trip then brings the answers.
     *
     * @param step a step that is about to be performed through this object
     */
    default void prefetchAfter(Step step, List<Script> scripts) {}

    /**
     * Returns a recent answer that any task, guard or approval check of this command has obtained as this user, or asks.
     * No answer is older than the run's last act or pause, and a guard gets none from before the reservation.
     *
     * @param question names what is asked, and of which hosts; equal questions must have answers of one type
     * @param lifetime how old the answer may be; zero to ask anew, and share the result
     */
    default <T> T share(Object question, Duration lifetime, Parallel.Piece<T> ask)
            throws Failure, InterruptedException {
        return ask.run();
    }

    /** Returns the hosts and members that have not answered during this command. */
    default Silences silences() {
        return new Silences();
    }

    /** Makes all later queries ask anew, as a health check must. A {@link #pause} does so too. */
    default void expireObservations() {}

    /** Logs in again, so that later scripts have the login user's present groups and limits. The run keeps its lock. */
    default void logInAgain() throws Failure, InterruptedException {}

    /**
     * Runs a command line whose standard input and output are connected to the peer, until the command exits. The
     * caller then closes the peer.
     *
     * @return the exit status and the standard error
     */
    default ScriptResult pipe(String commandLine, ByteChannel peer, Duration deadline)
            throws Failure, InterruptedException {
        throw Failure.of(Failure.Kind.REFUSED, "the connection to " + name() + " cannot stream to a command");
    }

    /** Installs a file unless it is already up to date. */
    void upload(Upload upload) throws Failure, InterruptedException;

    /**
     * Reads a file.
     *
     * @param limit the maximum size in bytes; a larger file causes a failure
     * @return the content; empty if the file does not exist
     */
    Optional<byte[]> read(String path, long limit) throws Failure, InterruptedException;

    /**
     * Opens a TCP connection from the host, tunneled through its SSH connection.
     *
     * @param address as resolved by the host; {@code 127.0.0.1} is the host itself
     * @param deadline the connect timeout
     * @throws Failure of kind FAILED if the connection fails, or REFUSED if the host forbids
     *     forwarding
     */
    ByteChannel connect(String address, int port, Duration deadline) throws Failure, InterruptedException;

    /**
     * Like {@link #connect}, for a download that is costly for the server to keep open. Where it can, the host closes the
     * connection by itself once no data has flowed for half a minute, as after a lost link.
     */
    default ByteChannel connectForDownload(String address, int port, Duration deadline)
            throws Failure, InterruptedException {
        return connect(address, port, deadline);
    }

    /**
     * Returns the current user's cache of objects that live as long as the connection to the host.
     */
    ConnectionCache connectionCache() throws Failure, InterruptedException;

    /**
     * Returns the hosts that are changed together with this one and must not all be down at once:
     * those of its play, or of its partition if the strategy divides the play. The list includes
     * this host, is in inventory order, and uses the same user for every host.
     */
    default List<HostAccess> partitionHosts() {
        return List.of(this);
    }

    /**
     * Whether the running play has yet to change the host with this name. A role that is moved to such a host may have
     * to move again.
     */
    default boolean isPending(String host) {
        return false;
    }

    /**
     * Connects to one of the {@link ModuleCall#excludedHosts} as the same user, for a module whose arguments implement
     * {@link QueriesExcludedHosts}, or to one of a guard's {@link GuardSettings#likelyPeers}. That host is not locked
     * and must only be read.
     *
     * @throws Failure if the host cannot be reached
     */
    default HostAccess excludedHost(String name, Duration connectTimeout) throws Failure, InterruptedException {
        throw Failure.of(Failure.Kind.UNREACHABLE, "there is no connection to " + name);
    }

    /**
     * Returns the hosts that the plan excludes as unreachable. Empty during a run, whose hosts are
     * fixed by the plan.
     */
    default List<String> unreachableHosts() {
        return List.of();
    }

    /**
     * Whether this is a planning pass, in which nothing changes and recent observations may be
     * reused, or not retried. No other behaviour may depend on it.
     */
    default boolean isPlanning() {
        return false;
    }

    /**
     * Extends the validity of the verdict that a guard is about to give by the time that its queries took. The hosts
     * must have measured that time: the control machine's clock also counts while the run is suspended.
     */
    default void extendVerdict(Duration queryTime) {}

    /** Reports progress to the operator, such as what the task is waiting for. */
    default void reportProgress(String what) {}

    /**
     * Reports what the current act did, with the actual values, such as {@code leadership h1 → h2}. The log and the
     * report show it instead of the act's subject and description. Outside of an act that changes something, it
     * reports what the task has verified. A later call replaces an earlier one.
     */
    default void reportOutcome(String what) {}

    /** Shows a note that only an act can know. Any other belongs into {@link PlanningHooks#notices}. */
    default void reportNote(Note note) {
        reportProgress(Note.LABEL + note.line());
    }

    /**
     * Whether work may go on despite a hazard, for code that must refuse by itself: within an act, or in a rollback, which
     * the engine never stops. A run journals the acceptance. A plan always goes on, as if the hazard were accepted.
     */
    default boolean proceedsDespite(Hazard hazard) throws Failure {
        return hazard.isAccepted() || isPlanning();
    }

    /**
     * Asks the service guards to check the members that the current act has interrupted. An act that waits for the
     * host's services calls this on each poll.
     *
     * @throws Failure of kind FAILED if a member has failed to start
     */
    default void checkInterruptedMembers() throws Failure, InterruptedException {}

    /**
     * Whether the current act interrupts a member of a guarded service. Such an act must not return before the
     * interruption has begun, or the member would be taken for recovered.
     */
    default boolean interruptsMembers() {
        return false;
    }

    /**
     * Starts a background task that lasts until the run ends. Does nothing if one with this name
     * was already started.
     *
     * @throws Failure of kind REFUSED outside a run, such as during planning
     */
    default void startBackground(String name, Supplier<BackgroundTask> start) throws Failure {
        throw Failure.of(Failure.Kind.REFUSED, "\"" + name + "\" can only be started during a run");
    }

    /**
     * Returns the object that all tasks and hosts of the run share under a key, and creates it on first use. It is not
     * journalled, so a resumed run starts without it. Outside a run, each call creates a new one.
     */
    default <T> T runScoped(Object key, Class<T> type, Supplier<T> create) {
        return create.get();
    }

    /** Sleeps. Tests override this and {@link #monotonicTime} to avoid waiting. */
    default void pause(Duration time) throws InterruptedException {
        Thread.sleep(time);
    }

    /** Reads the control machine's clock that {@link #pause} sleeps on, to time a wait. Its origin is arbitrary. */
    default Duration monotonicTime() {
        return Duration.ofNanos(System.nanoTime());
    }

    /**
     * Prompts the operator on the terminal.
     *
     * @param deadline how long to wait for an answer; empty to wait indefinitely
     * @return the answer; empty on timeout
     * @throws Failure of kind REFUSED if there is no terminal
     */
    default Optional<String> ask(String question, Optional<Duration> deadline) throws Failure, InterruptedException {
        throw Failure.of(Failure.Kind.REFUSED, "cannot prompt for input")
                .why("no terminal is available")
                .help("run the command in a terminal");
    }
}
