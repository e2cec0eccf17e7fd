package dev.rappel.engine.plan.planner;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.Observations;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * The look-ahead for one host. One thread resolves the next tasks and puts the answers to their scripts into {@link
 * Observations}, where a wait or a change ends them like any other. A task waits for an answer that is in flight.
 */
final class PrefetchedHost {
    /** The answers end with their group of tasks, whose evaluation may take long. */
    private static final Duration LIFETIME = Duration.ofHours(1);

    private final Host host;
    private final Observations observations;
    private final LearnedValues values;
    private final CompletableFuture<Prefetched> workedOut = new CompletableFuture<>();

    /**
     * @param version the modification count of the learned values when the iterations were resolved
     * @param iterations the resolved iterations, by task
     * @param announced the answers that were put into the observations
     */
    private record Prefetched(
            long version,
            IdentityHashMap<Task, List<ResolvedIteration>> iterations,
            Map<ScriptKey, PendingResult> announced) {
        static final Prefetched NOTHING = new Prefetched(-1, new IdentityHashMap<>(), Map.of());
    }

    /** An iteration and its resolution at prefetch time. */
    private record ResolvedIteration(CallResolver.Iteration iteration, CallResolution prepared) {}

    private record ScriptKey(RunAs privileges, Script script) {}

    /** Empty if the script must run again. */
    private static final class PendingResult extends CompletableFuture<Optional<ScriptResult>> {}

    PrefetchedHost(Host host, LearnedValues values, Observations observations) {
        this.observations = observations;
        this.host = host;
        this.values = values;
    }

    String name() {
        return host.name();
    }

    /** Returns an instance with nothing prefetched. */
    static PrefetchedHost empty(Host host) {
        PrefetchedHost nothing = new PrefetchedHost(host, new LearnedValues(), new Observations());
        nothing.finish();
        return nothing;
    }

    /** Resolves the tasks as far as possible and runs their observation scripts on the host. */
    void prefetch(Play play, List<Task> tasks, CallResolver calls, Hosts hosts) throws InterruptedException {
        try {
            fetch(play, tasks, calls, hosts);
        } finally {
            finish();
        }
    }

    private void fetch(Play play, List<Task> tasks, CallResolver calls, Hosts hosts) throws InterruptedException {
        long then = values.changes();
        IdentityHashMap<Task, List<ResolvedIteration>> iterations = new IdentityHashMap<>();
        SequencedMap<ScriptKey, PendingResult> answers = new LinkedHashMap<>();
        for (Task task : tasks) {
            List<ResolvedIteration> all = new ArrayList<>();
            for (CallResolver.Iteration iteration : calls.iterations(play, task, host, values.bindings(host.name()))) {
                CallResolution prepared = iteration.prepare(values.bindings(host.name()));
                all.add(new ResolvedIteration(iteration, prepared));
                scriptOf(prepared).ifPresent(a -> answers.put(a, new PendingResult()));
            }
            iterations.put(task, all);
        }
        answers.forEach(observations.about(host.name())::put);
        workedOut.complete(new Prefetched(then, iterations, answers));
        Map<RunAs, List<ScriptKey>> byUser = new LinkedHashMap<>();
        answers.sequencedKeySet()
                .forEach(a -> byUser.computeIfAbsent(a.privileges(), _ -> new ArrayList<>())
                        .add(a));
        for (var same : byUser.entrySet()) {
            send(hosts, same.getKey(), same.getValue(), answers);
        }
    }

    private void send(Hosts hosts, RunAs user, List<ScriptKey> scripts, Map<ScriptKey, PendingResult> answers)
            throws InterruptedException {
        // They go first, so that their results are stored by the time that the tasks are planned.
        List<Script> anticipated = observations.anticipatedOf(host.name());
        Observations.Answers known = observations.about(host.name());
        Iterator<Script> nextAnticipated = anticipated.iterator();
        Iterator<PendingResult> next = scripts.stream().map(answers::get).iterator();
        try {
            hosts.to(host.name(), user)
                    .observeAll(
                            Stream.concat(anticipated.stream(), scripts.stream().map(ScriptKey::script))
                                    .toList(),
                            reply -> {
                                if (nextAnticipated.hasNext()) {
                                    known.put(nextAnticipated.next(), reply);
                                } else {
                                    next.next().complete(Optional.of(reply));
                                }
                            });
        } catch (Failure failure) {
            // The failed script is the first one without a result. Other errors, such as a broken connection, are
            // reported or recovered from when the task runs its own observation.
            if (failure.kind() == Failure.Kind.FAILED && !nextAnticipated.hasNext() && next.hasNext()) {
                next.next().completeExceptionally(failure);
            }
        }
    }

    /**
     * Returns the script to prefetch for a call. Shared observations are skipped, as they have
     * their own cache.
     */
    private Optional<ScriptKey> scriptOf(CallResolution resolution) {
        return resolution instanceof CallResolution.Ready<?, ?> ready
                        && ready.on().equals(host.name())
                        && ready.observe() instanceof ObservationMethod.Scripted<?> s
                        && !(s.script().impact() instanceof Script.Impact.Shared)
                ? Optional.of(new ScriptKey(ready.privileges(), s.script()))
                : Optional.empty();
    }

    /**
     * Returns a task's iterations, reusing their prefetched resolutions unless a learned value has
     * changed since.
     */
    List<CallResolver.Iteration> iterations(Play play, Task task, CallResolver calls) throws InterruptedException {
        Prefetched known = await(workedOut);
        List<ResolvedIteration> iterations = known.iterations().get(task);
        if (iterations == null || known.version() != values.changes()) {
            return calls.iterations(play, task, host, values.bindings(host.name()));
        }
        return iterations.stream()
                .map(resolved -> new CallResolver.Iteration(
                        resolved.iteration().loopVariables(),
                        bound -> known.version() == values.changes()
                                ? resolved.prepared()
                                : resolved.iteration().resolver().apply(bound)))
                .toList();
    }

    /**
     * Wraps host access for planning, so that prefetched scripts return their cached results instead of running
     * again.
     */
    HostAccess wrap(HostAccess access, RunAs privileges, HostAccessWithPeers.Peers together, List<String> unreachable) {
        return new HostAccessWithPeers(access, together) {
            @Override
            public List<String> unreachableHosts() {
                return unreachable;
            }

            @Override
            public boolean isPlanning() {
                return true;
            }

            @Override
            public boolean proceedsDespite(Hazard hazard) {
                return true;
            }

            @Override
            public ScriptResult run(Script script) throws Failure, InterruptedException {
                var _ = await(workedOut);
                Optional<PendingResult> answer = observations
                        .about(name())
                        .find(new ScriptKey(privileges, script), LIFETIME, PendingResult.class);
                Optional<ScriptResult> reply = answer.isEmpty() ? Optional.empty() : Parallel.result(answer.get());
                return reply.isPresent() ? reply.get() : super.run(script);
            }
        };
    }

    private static Prefetched await(CompletableFuture<Prefetched> workedOut) throws InterruptedException {
        try {
            return workedOut.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Ends the prefetch; tasks that are still waiting run their scripts themselves. */
    private void finish() {
        boolean _ = workedOut.complete(Prefetched.NOTHING);
        workedOut.join().announced().values().forEach(a -> a.complete(Optional.empty()));
    }

    /** Drops the answers once their tasks are planned, so that memory does not grow with the play. */
    void discard() {
        workedOut.getNow(Prefetched.NOTHING).announced().keySet().forEach(observations.about(host.name())::remove);
    }
}
