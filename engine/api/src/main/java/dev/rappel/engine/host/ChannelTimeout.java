package dev.rappel.engine.host;

import dev.rappel.engine.platform.PooledTask;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs blocking I/O on a channel with a timeout, even if the peer never responds. */
public final class ChannelTimeout {
    private ChannelTimeout() {}

    /**
     * Runs the I/O and then closes the channel.
     *
     * @throws SocketTimeoutException if it takes too long
     */
    public static <T> T call(ByteChannel channel, Duration time, Callable<T> talk)
            throws IOException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(talk);
        PooledTask runner = PooledTask.start("channel timeout", task);
        try {
            return task.get(Math.max(1, time.toNanos()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            SocketTimeoutException late = new SocketTimeoutException("no response within " + time.toMillis() + " ms");
            late.initCause(e);
            throw late;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException(e.getCause() == null ? e : e.getCause());
        } finally {
            // Closing the channel unblocks a read, but does not stop a computation.
            closeQuietly(channel);
            runner.interrupt();
        }
    }

    /** Closes a channel whose I/O is complete, ignoring errors. */
    public static void closeQuietly(ByteChannel channel) {
        try {
            channel.close();
        } catch (IOException closedByPeer) {
            // The result is known by now.
        }
    }
}
