package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One host, as a module may use it: with the user and the privilege of the task at hand.
 *
 * <p>Each call is at least one round trip. A call fails with kind {@link Failure.Kind#UNREACHABLE}
 * when the connection is gone; whether the work on the host was done is then not known, and only
 * observing again can tell. A call that is interrupted ends what it began on the host.
 */
public interface HostAccess {
    /** The host's name in the inventory. */
    String name();

    /** Runs a script to its end. A status other than 0 is a reply, not a failure. */
    ScriptResult run(Script script) throws Failure, InterruptedException;

    /**
     * Runs scripts that only look, in their order. Where the connection can, all are sent at once,
     * so that they cost one round trip together.
     *
     * @param replies gets each reply as it comes; those of scripts after a failure never come
     */
    default void look(List<Script> scripts, Consumer<ScriptResult> replies)
            throws Failure, InterruptedException {
        for (Script script : scripts) {
            replies.accept(run(script));
        }
    }

    /** Puts a file in place, or leaves it when it is there already. */
    void upload(Upload upload) throws Failure, InterruptedException;

    /**
     * Reads a file.
     *
     * @param limit the most bytes to read; a larger file is a failure
     * @return the bytes; empty when there is no such file
     */
    Optional<byte[]> read(String path, long limit) throws Failure, InterruptedException;

    /**
     * Opens a connection to a port that the host can reach, through the host's own connection.
     *
     * @param address as the host sees it, {@code 127.0.0.1} for the host itself
     * @param deadline how long the opening may take
     * @throws Failure of kind FAILED when nothing answers there, of kind REFUSED when the host does
     *     not let us ask
     */
    ByteChannel connect(String address, int port, Duration deadline)
            throws Failure, InterruptedException;

    /** Objects kept until the connection to the host ends, for the user of the task at hand. */
    ConnectionCache connectionCache() throws Failure, InterruptedException;

    /**
     * The hosts that are changed together with this one and must not all be away at once: those of
     * its play, or of its part of the play where the strategy divides it; this one among them, in
     * the inventory's order, each with the same rights as this one.
     */
    default List<HostAccess> partitionHosts() {
        return List.of(this);
    }

    /**
     * The hosts that the plan leaves out because they cannot be reached. Empty during a run, whose
     * hosts the plan has fixed.
     */
    default List<String> unreachableHosts() {
        return List.of();
    }

    /**
     * Whether only a plan is made: then no task changes what another one sees, and what was seen a
     * moment ago need not be looked at again. Nothing else may depend on it.
     */
    default boolean isPlanning() {
        return false;
    }

    /** Tells whoever watches what is going on, such as what is being waited for. */
    default void reportProgress(String what) {}

    /**
     * Asks the service guards about the members that the current act has interrupted. An act that
     * waits for the host's services calls it on each poll.
     *
     * @throws Failure of kind FAILED if one of them will not come up
     */
    default void checkInterruptedMembers() throws Failure, InterruptedException {}

    /**
     * Starts something that goes on beside the tasks until the run ends; one of a name, so that a
     * second start of the same name changes nothing.
     *
     * @throws Failure of kind REFUSED where there is no run, such as while a plan is made
     */
    default void startBackground(String name, Supplier<BackgroundTask> start) throws Failure {
        throw Failure.of(Failure.Kind.REFUSED, "\"" + name + "\" goes on only beside a run");
    }

    /** Waits; here so that tests need not. */
    default void pause(Duration time) throws InterruptedException {
        Thread.sleep(time);
    }

    /**
     * Asks the person at the terminal.
     *
     * @param deadline how long to wait for an answer; empty for as long as it takes
     * @return what was typed; empty when the time went by without an answer
     * @throws Failure of kind REFUSED where there is no terminal
     */
    default Optional<String> ask(String question, Optional<Duration> deadline)
            throws Failure, InterruptedException {
        throw Failure.of(Failure.Kind.REFUSED, "nobody can be asked")
                .why("there is no terminal")
                .help("run it on a terminal");
    }
}
