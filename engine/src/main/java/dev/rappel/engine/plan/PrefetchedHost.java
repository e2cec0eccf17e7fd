package dev.rappel.engine.plan;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Hosts;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.playbook.Play;
import dev.rappel.engine.playbook.Task;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * The prefetched observations of one host. One thread fetches them; the tasks use the completed
 * ones and wait for those in flight.
 */
final class PrefetchedHost {
    private final Host host;
    private final LearnedValues values;
    private final CompletableFuture<WorkedOut> workedOut = new CompletableFuture<>();

    /**
     * @param then the modification count of the learned values when the iterations were resolved
     * @param turns the resolved iterations, by task
     * @param answers the script results, by user and script; empty if the script must run again
     */
    private record WorkedOut(
            long then, Map<Task, List<TurnThen>> turns, Map<Question, Answer> answers) {
        static final WorkedOut NOTHING = new WorkedOut(-1, Map.of(), Map.of());
    }

    /** An iteration and its resolution at prefetch time. */
    private record TurnThen(CallResolver.Turn turn, CallResolution prepared) {}

    private record Question(RunAs rights, Script script) {}

    private static final class Answer extends CompletableFuture<Optional<ScriptResult>> {}

    PrefetchedHost(Host host, LearnedValues values) {
        this.host = host;
        this.values = values;
    }

    /** Returns an instance with nothing prefetched. */
    static PrefetchedHost nothing(Host host) {
        PrefetchedHost nothing = new PrefetchedHost(host, new LearnedValues());
        nothing.over();
        return nothing;
    }

    /** Resolves the tasks as far as possible and runs their observation scripts on the host. */
    void look(Play play, List<Task> tasks, CallResolver calls, Hosts hosts)
            throws InterruptedException {
        try {
            fetch(play, tasks, calls, hosts);
        } finally {
            over();
        }
    }

    private void fetch(Play play, List<Task> tasks, CallResolver calls, Hosts hosts)
            throws InterruptedException {
        long then = values.changes();
        Map<Task, List<TurnThen>> turns = new HashMap<>();
        SequencedMap<Question, Answer> answers = new LinkedHashMap<>();
        for (Task task : tasks) {
            List<TurnThen> all = new ArrayList<>();
            for (CallResolver.Turn turn : calls.turns(play, task, host, values.seen(host.name()))) {
                CallResolution prepared = turn.prepare(values.seen(host.name()));
                all.add(new TurnThen(turn, prepared));
                scriptOf(prepared).ifPresent(a -> answers.put(a, new Answer()));
            }
            turns.put(task, all);
        }
        workedOut.complete(new WorkedOut(then, turns, answers));
        Map<RunAs, List<Question>> byUser = new LinkedHashMap<>();
        answers.sequencedKeySet()
                .forEach(a -> byUser.computeIfAbsent(a.rights(), _ -> new ArrayList<>()).add(a));
        for (var same : byUser.entrySet()) {
            Iterator<Answer> next = same.getValue().stream().map(answers::get).iterator();
            try {
                hosts.to(host.name(), same.getKey())
                        .look(
                                same.getValue().stream().map(Question::script).toList(),
                                reply -> next.next().complete(Optional.of(reply)));
            } catch (Failure failure) {
                // The failed script is the first one without a result. Other errors, such as a
                // broken connection, are
                // reported or recovered from when the task runs its own observation.
                if (failure.kind() == Failure.Kind.FAILED && next.hasNext()) {
                    next.next().completeExceptionally(failure);
                }
            }
        }
    }

    /**
     * Returns the script to prefetch for a call. Shared observations are skipped, as they have
     * their own cache.
     */
    private Optional<Question> scriptOf(CallResolution turn) {
        return turn instanceof CallResolution.Ready<?, ?> ready
                        && ready.on().equals(host.name())
                        && ready.observe() instanceof ObservationMethod.Scripted<?> s
                        && !(s.script().impact() instanceof Script.Impact.Shared)
                ? Optional.of(new Question(ready.rights(), s.script()))
                : Optional.empty();
    }

    /**
     * Returns a task's iterations, reusing their prefetched resolutions unless a learned value has
     * changed since.
     */
    List<CallResolver.Turn> turns(Play play, Task task, CallResolver calls)
            throws InterruptedException {
        WorkedOut known = await(workedOut);
        List<TurnThen> turns = known.turns().get(task);
        if (turns == null || known.then() != values.changes()) {
            return calls.turns(play, task, host, values.seen(host.name()));
        }
        return turns.stream()
                .<CallResolver.Turn>map(w ->
                        seen ->
                                known.then() == values.changes()
                                        ? w.prepared()
                                        : w.turn().prepare(seen))
                .toList();
    }

    /**
     * Wraps host access for planning, so that prefetched scripts are answered without running
     * again.
     */
    HostAccess seen(
            HostAccess access,
            RunAs rights,
            HostAccessWithPeers.Together together,
            List<String> unreachable) {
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
            public ScriptResult run(Script script) throws Failure, InterruptedException {
                Answer answer = await(workedOut).answers().get(new Question(rights, script));
                Optional<ScriptResult> reply =
                        answer == null || !name().equals(host.name())
                                ? Optional.empty()
                                : reply(answer);
                return reply.isPresent() ? reply.get() : super.run(script);
            }
        };
    }

    private static Optional<ScriptResult> reply(Answer answer)
            throws Failure, InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Failure failure) {
                throw failure;
            }
            throw new IllegalStateException(e);
        }
    }

    private static WorkedOut await(CompletableFuture<WorkedOut> workedOut)
            throws InterruptedException {
        try {
            return workedOut.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Ends the prefetch; tasks that are still waiting run their scripts themselves. */
    private void over() {
        boolean _ = workedOut.complete(WorkedOut.NOTHING);
        workedOut.join().answers().values().forEach(a -> a.complete(Optional.empty()));
    }
}
