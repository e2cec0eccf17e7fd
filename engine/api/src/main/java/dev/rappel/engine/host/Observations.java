package dev.rappel.engine.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Silences;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The answers that the tasks, guards and approval checks of one command share. Thread-safe.
 *
 * <p>An answer ends with its lifetime, or earlier:
 *
 * <ul>
 *   <li>All answers {@linkplain #expire expire} with an act, a wait, a probe or a user's command on any host, with a
 *       new lock, and before the guards are asked.
 *   <li>An answer about one host ends when that host {@linkplain #changed may have changed}.
 *   <li>Any other answer ends when any host may have changed. None is shared while an act is in progress, because an act
 *       can change a service through a connection of its own.
 * </ul>
 *
 * <p>The lifetime counts from the arrival, or else an answer that took long would be of no use to the next task. Those who ask while a question is being answered wait for that answer. A failure is not kept.
 */
public final class Observations {
    /** How long the result of an {@linkplain #anticipate anticipated} script is used. */
    public static final Duration ANTICIPATED_LIFETIME = Duration.ofSeconds(10);

    private final LongSupplier nanoTime;
    private final Set<Script> anticipated = new CopyOnWriteArraySet<>();
    private final AtomicInteger acts = new AtomicInteger();
    private volatile Map<String, Answers> byHost = new ConcurrentHashMap<>();
    private volatile Answers general = new Answers();
    private final Silences silences = new Silences();

    private record Answer(Future<?> value, AtomicLong arrivedAt) {}

    public Observations() {
        this(System::nanoTime);
    }

    Observations(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the peers that have not answered. Unlike the answers, that knowledge does not expire. */
    public Silences silences() {
        return silences;
    }

    /**
     * Announces a read-only script that will be asked of every host, as any user. A batch of observations may take it
     * along, and store its result {@linkplain #about about the host} with the script as the question.
     */
    public void anticipate(Script script) {
        anticipated.add(script);
    }

    /** Returns the anticipated scripts that a host has not answered lately. */
    public List<Script> anticipatedOf(String host) {
        return anticipated.stream()
                .filter(script -> about(host)
                        .find(script, ANTICIPATED_LIFETIME, ScriptResult.class)
                        .isEmpty())
                .toList();
    }

    public synchronized void expire() {
        byHost = new ConcurrentHashMap<>();
        general = new Answers();
    }

    /** Must be called before and after anything that may modify a host. */
    public synchronized void changed(String host) {
        byHost.remove(host);
        general = new Answers();
    }

    /** Performs an act on a host. Only what that host has answered during the act, and after its last change, outlasts it. */
    public <T> T during(String host, Parallel.Piece<T> act) throws Failure, InterruptedException {
        acts.incrementAndGet();
        expire();
        try {
            return act.run();
        } finally {
            synchronized (this) {
                byHost = new ConcurrentHashMap<>(Map.of(host, about(host)));
                general = new Answers();
            }
            acts.decrementAndGet();
        }
    }

    /** Returns the answers that depend on nothing but this host. */
    public Answers about(String host) {
        return byHost.computeIfAbsent(host, _ -> new Answers());
    }

    /** See {@link HostAccess#share}. */
    public <T> T share(RunAs user, Object question, Duration lifetime, Parallel.Piece<T> ask)
            throws Failure, InterruptedException {
        return acts.get() > 0 ? ask.run() : general.share(List.of(user, question), lifetime, ask);
    }

    /** Answers that end together. One that is added after that is never found. */
    public final class Answers {
        private final Map<Object, Answer> answers = new ConcurrentHashMap<>();

        /** @param question equal questions must have answers of one type */
        public <T> T share(Object question, Duration lifetime, Parallel.Piece<T> ask)
                throws Failure, InterruptedException {
            AtomicLong arrivedAt = new AtomicLong(nanoTime.getAsLong());
            FutureTask<T> task = new FutureTask<>(() -> {
                T value = ask.run();
                arrivedAt.set(nanoTime.getAsLong());
                return value;
            });
            Answer own = new Answer(task, arrivedAt);
            Answer answer = answers.merge(question, own, (known, _) -> isValid(known, lifetime) ? known : own);
            if (answer.equals(own)) {
                task.run();
                if (task.state() != Future.State.SUCCESS) {
                    answers.remove(question, own);
                }
            }
            try {
                return valueOf(answer);
            } catch (InterruptedException interrupted) {
                if (answer.equals(own) || !wasInterrupted(answer, interrupted)) {
                    throw interrupted;
                }
                answers.remove(question, answer);
                return share(question, lifetime, ask);
            }
        }

        /** Whether the thread that has asked was interrupted, and not the current one. */
        private static boolean wasInterrupted(Answer answer, InterruptedException thrown) {
            return answer.value().state() == Future.State.FAILED
                    && thrown.equals(answer.value().exceptionNow());
        }

        /** Returns an answer that has already arrived. */
        public <T> Optional<T> find(Object question, Duration lifetime, Class<T> type) {
            return Optional.ofNullable(answers.get(question))
                    .filter(known -> known.value().state() == Future.State.SUCCESS && isValid(known, lifetime))
                    .map(known -> type.cast(known.value().resultNow()));
        }

        public void put(Object question, Object answer) {
            answers.put(
                    question,
                    new Answer(CompletableFuture.completedFuture(answer), new AtomicLong(nanoTime.getAsLong())));
        }

        public void remove(Object question) {
            answers.remove(question);
        }

        private boolean isValid(Answer answer, Duration lifetime) {
            return lifetime.isPositive()
                    && (!answer.value().isDone()
                            || nanoTime.getAsLong() - answer.arrivedAt().get() < lifetime.toNanos());
        }

        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // as the callers of share promise
        private static <T> T valueOf(Answer answer) throws Failure, InterruptedException {
            return (T) Parallel.result(answer.value());
        }
    }
}
