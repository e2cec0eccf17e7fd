package dev.rappel.engine.run;

import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Keeps hosts that must not all be away at once from being interrupted together: what a guard said
 * for one of them holds only while none of the others is interrupted. Safe for many threads.
 */
final class DisruptionMutex {
    private static final Duration SOON = Duration.ofSeconds(1);

    private final Map<Object, Part> parts = new HashMap<>();

    private static final class Part {
        private final ReentrantLock lock = new ReentrantLock(true);
        private volatile String holder = "";
        private volatile String stuck = "";
    }

    /** A part of a play, held by one of its hosts. */
    static final class Held implements AutoCloseable {
        private final Part part;

        private Held(Part part) {
            this.part = part;
        }

        /** The host could not be rolled back: from now on no other one may be taken back. */
        void markStuck() {
            part.stuck = part.holder;
        }

        /**
         * @throws Failure of kind STUCK when another host of the part may be away for good
         */
        void sparesAnother() throws Failure {
            if (!part.stuck.isEmpty() && !part.stuck.equals(part.holder)) {
                throw Failure.of(Failure.Kind.STUCK, part.holder + " was left as it is")
                        .why(
                                part.stuck
                                        + " could not be rolled back, and the two must not be"
                                        + " down together")
                        .help("bring " + part.stuck + " back first, then look at " + part.holder);
            }
        }

        @Override
        public void close() {
            part.lock.unlock();
        }
    }

    /**
     * Waits until no other host of the part is interrupted.
     *
     * @param scope what the hosts have in common: their partition or their cluster
     * @param host the one that is to be interrupted
     * @param says gets what is waited for, where that lasts
     */
    Held take(Object scope, String host, Consumer<String> says) throws InterruptedException {
        Part part;
        synchronized (parts) {
            part = parts.computeIfAbsent(scope, _ -> new Part());
        }
        String told = "";
        while (!part.lock.tryLock(SOON.toMillis(), TimeUnit.MILLISECONDS)) {
            String holder = part.holder;
            if (!holder.equals(told)) {
                says.accept("waiting for " + holder + ": the two must not be down together");
                told = holder;
            }
        }
        part.holder = host;
        return new Held(part);
    }
}
