package dev.rappel.engine.run.control;

import dev.rappel.engine.host.Observations;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Controls when the work of a run proceeds: on how many hosts at once, by which clock, and until the user asks it to
 * stop. Observations and waits are then interrupted; a change in progress completes, and nothing starts after it.
 */
public final class RunControl {
    private final RunSettings settings;
    private final Observations observations;
    private final Parallel parallel;
    private final SharedPrompts prompts;
    private final Set<Thread> interruptible = new HashSet<>();
    private boolean stopRequested;

    /** An operation that is safe to interrupt at any point. */
    @FunctionalInterface
    public interface Wait<T, F extends Exception> {
        T end() throws F, InterruptedException;
    }

    /** Like {@link Wait}, without a result. */
    @FunctionalInterface
    public interface Action<F extends Exception> {
        void run() throws F, InterruptedException;
    }

    /** A check or preparation of one host that is safe to interrupt at any point. */
    @FunctionalInterface
    public interface HostCheck {
        void on(String host) throws Failure, InterruptedException;
    }

    public RunControl(RunSettings settings, Observations observations) {
        this.observations = observations;
        this.settings = settings;
        this.prompts = new SharedPrompts(settings.prompt());
        this.parallel = new Parallel(settings.forks());
    }

    public RunSettings settings() {
        return settings;
    }

    /** Makes whatever is observed from now on be asked anew. */
    public void expireObservations() {
        observations.expire();
    }

    /** See {@link Observations#during}. */
    public <T> T act(String host, Parallel.Piece<T> act) throws Failure, InterruptedException {
        return observations.during(host, act);
    }

    public TimeSource.Stopwatch stopwatch() {
        return settings.time().stopwatch();
    }

    public void pause(Duration time) throws InterruptedException {
        settings.time().pause(time);
        observations.expire();
    }

    /** Works on as many items at once as the run has forks. */
    public <T, R> List<R> each(List<T> items, Parallel.SteadyWork<T, R> work) throws InterruptedException {
        return parallel.each(items, work);
    }

    /** Checks hosts in parallel, and returns the failures in the order of the hosts. */
    public SequencedMap<String, Failure> failuresOf(List<String> hosts, HostCheck check) throws InterruptedException {
        List<Optional<Failure>> results = each(hosts, host -> {
            try {
                runInterruptibly(() -> check.on(host));
                return Optional.empty();
            } catch (Failure failure) {
                return Optional.of(failure);
            }
        });
        SequencedMap<String, Failure> failures = new LinkedHashMap<>();
        for (int i = 0; i < hosts.size(); i++) {
            String host = hosts.get(i);
            results.get(i).ifPresent(failure -> failures.put(host, failure));
        }
        return failures;
    }

    /** Lets these hosts share the answers to their prompts. */
    public void beginBatch(List<String> hosts) {
        prompts.beginBatch(hosts);
    }

    public Optional<String> ask(Place place, String question, Optional<Duration> deadline)
            throws Failure, InterruptedException {
        Optional<String> answer = prompts.answer(place, question, deadline);
        observations.expire();
        return answer;
    }

    /** @param announce reports the first request; nothing new starts once it has been called */
    public synchronized void requestStop(Runnable announce) {
        if (!stopRequested) {
            announce.run();
        }
        stopRequested = true;
        interruptible.forEach(Thread::interrupt);
    }

    /** Throws if a stop was requested; call this before starting new work. */
    public synchronized void checkStop() throws InterruptedException {
        if (stopRequested) {
            throw new InterruptedException("stopped on request");
        }
    }

    /** @throws InterruptedException if a stop is requested */
    public <T, F extends Exception> T interruptibly(Wait<T, F> wait) throws F, InterruptedException {
        boolean outermost;
        synchronized (this) {
            checkStop();
            outermost = interruptible.add(Thread.currentThread());
        }
        try {
            T result = wait.end();
            checkStop();
            return result;
        } finally {
            synchronized (this) {
                if (outermost) {
                    interruptible.remove(Thread.currentThread());
                    // Clear a late interrupt, which would break journal writes or the rollback.
                    Thread.interrupted();
                }
            }
        }
    }

    public <F extends Exception> void runInterruptibly(Action<F> action) throws F, InterruptedException {
        boolean _ = this.<Boolean, F>interruptibly(() -> {
            action.run();
            return true;
        });
    }
}
