package dev.rappel.engine.ssh;

/**
 * Pauses background (prefetch) uploads while a task is waiting for an upload of its own, because all uploads share
 * this machine's bandwidth. Thread-safe.
 */
final class UploadPriority {
    private int priorityUploads;

    /** Pauses background uploads until the returned permit is closed. */
    Permit take() {
        synchronized (this) {
            priorityUploads++;
        }
        return this::leave;
    }

    private synchronized void leave() {
        priorityUploads--;
        notifyAll();
    }

    /** Blocks while any priority upload is in progress. */
    synchronized void awaitIdle() throws InterruptedException {
        while (priorityUploads > 0) {
            wait();
        }
    }

    /** A permit held for the duration of a priority upload. */
    interface Permit extends AutoCloseable {
        @Override
        void close();
    }
}
