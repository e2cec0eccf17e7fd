package dev.rappel.engine.run.control;

import dev.rappel.engine.host.Observations;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Controls when the work of a run proceeds: on how many hosts at once, by which clock, and until the user asks it to
 * stop. Observations and waits are then interrupted; a change in progress completes, and nothing starts after it
 * but the {@link Exemptions}.
 */
public final class RunControl {
    private static final ScopedValue<Optional<String>> HOST = ScopedValue.newInstance();

    private final RunSettings settings;
    private final Observations observations;
    private final Parallel parallel;
    private final SharedPrompts prompts;

    /** The threads that a stop may interrupt, with the hosts that they work for. */
    private final Map<Thread, Optional<String>> interruptible = new HashMap<>();

    private final Set<Thread> asking = new HashSet<>();

    /** The hosts that cannot go on, because their question has got no answer. */
    private final Set<String> unanswered = new HashSet<>();

    /** The hosts whose work no stop request ends at the moment. */
    private final Set<String> finishing = new HashSet<>();

    private final Runnable announceStop;
    private Optional<StopCause> stop = Optional.empty();
    private Exemptions exemptions = (_, _) -> false;

    /** Decides which work goes on after a stop request. */
    @FunctionalInterface
    public interface Exemptions {
        /** @param host empty for the work of the run as a whole */
        boolean include(StopCause cause, Optional<String> host);
    }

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

    /** @param announceStop reports the first stop request */
    public RunControl(RunSettings settings, Observations observations, Runnable announceStop) {
        this.announceStop = announceStop;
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
        Optional<String> host = currentHost();
        return parallel.each(items, item -> ScopedValue.where(HOST, host).call(() -> work.of(item)));
    }

    /** Attributes work to a host, whose exemption from a stop then applies to it. */
    public <T> T forHost(String host, Supplier<T> work) {
        return ScopedValue.where(HOST, Optional.of(host)).call(work::get);
    }

    /** Does work for a host that must be finished after a stop request too. */
    public <T> T despiteStop(String host, Wait<T, RuntimeException> work) throws InterruptedException {
        synchronized (this) {
            finishing.add(host);
        }
        try {
            return ScopedValue.where(HOST, Optional.of(host)).call(work::end);
        } finally {
            synchronized (this) {
                finishing.remove(host);
            }
        }
    }

    private static Optional<String> currentHost() {
        return HOST.orElse(Optional.empty());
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

    /** No question is exempt from a stop: nobody may be there to answer it. */
    public Optional<String> ask(Place place, String question, Optional<Duration> deadline)
            throws Failure, InterruptedException {
        try {
            beginQuestion();
            return interruptibly(() -> prompts.answer(place, question, deadline));
        } catch (InterruptedException noAnswer) {
            abandon(place.host());
            throw noAnswer;
        } finally {
            endQuestion();
            observations.expire();
        }
    }

    private synchronized void beginQuestion() throws InterruptedException {
        if (stop.isPresent()) {
            throw new InterruptedException("stopped on request");
        }
        asking.add(Thread.currentThread());
    }

    private synchronized void endQuestion() {
        asking.remove(Thread.currentThread());
    }

    private synchronized void abandon(String host) {
        unanswered.add(host);
        requestStop(StopCause.HANG_UP); // The terminal may have closed without a signal.
    }

    public synchronized boolean isUnanswered(String host) {
        return unanswered.contains(host);
    }

    public synchronized void setExemptions(Exemptions exemptions) {
        this.exemptions = exemptions;
    }

    /** Only the first request counts. */
    public synchronized void requestStop(StopCause cause) {
        if (stop.isEmpty()) {
            announceStop.run();
            stop = Optional.of(cause);
            interruptible.forEach((thread, host) -> {
                if (stops(host) || asking.contains(thread)) {
                    thread.interrupt();
                }
            });
        }
    }

    public synchronized Optional<StopCause> stopCause() {
        return stop;
    }

    private synchronized boolean stops(Optional<String> host) {
        return host.filter(finishing::contains).isEmpty()
                && stop.filter(cause -> !exemptions.include(cause, host)).isPresent();
    }

    /** Throws if a stop was requested; call this before starting new work. */
    public void checkStop() throws InterruptedException {
        if (stops(currentHost())) {
            throw new InterruptedException("stopped on request");
        }
    }

    /** Like {@link #checkStop()}, before work that these hosts do together. */
    public void checkStop(List<String> hosts) throws InterruptedException {
        if (hosts.stream().map(Optional::of).anyMatch(this::stops)) {
            throw new InterruptedException("stopped on request");
        }
    }

    /** @throws InterruptedException if a stop is requested */
    public <T, F extends Exception> T interruptibly(Wait<T, F> wait) throws F, InterruptedException {
        boolean outermost;
        synchronized (this) {
            checkStop();
            outermost = !interruptible.containsKey(Thread.currentThread());
            interruptible.put(Thread.currentThread(), currentHost());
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
