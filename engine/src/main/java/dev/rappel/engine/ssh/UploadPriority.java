package dev.rappel.engine.ssh;

/**
 * Pauses prefetch uploads while a task is waiting for an upload, because they share this machine's
 * bandwidth. Thread-safe.
 */
final class UploadPriority {
    private int priorityUploads;

    /** Takes priority until the returned handle is closed. */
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

    /** A transfer with priority. */
    interface Permit extends AutoCloseable {
        @Override
        void close();
    }
}
