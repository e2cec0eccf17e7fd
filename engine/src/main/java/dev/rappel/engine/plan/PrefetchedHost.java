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
 * The answers that one host gave before its tasks' turn. One thread asks; those of the tasks take
 * what is there, and wait for what is on its way.
 */
final class PrefetchedHost {
    private final Host host;
    private final LearnedValues world;
    private final CompletableFuture<WorkedOut> workedOut = new CompletableFuture<>();

    /**
     * @param then how far the world was when the turns were worked out
     * @param turns by task
     * @param answers to scripts by whose rights they ran with; empty where one must be asked again
     */
    private record WorkedOut(
            long then, Map<Task, List<TurnThen>> turns, Map<Question, Answer> answers) {
        static final WorkedOut NOTHING = new WorkedOut(-1, Map.of(), Map.of());
    }

    /** A turn, and what it came to then. */
    private record TurnThen(CallResolver.Turn turn, CallResolution prepared) {}

    private record Question(RunAs rights, Script script) {}

    private static final class Answer extends CompletableFuture<Optional<ScriptResult>> {}

    PrefetchedHost(Host host, LearnedValues world) {
        this.host = host;
        this.world = world;
    }

    /** The answers of a host that was asked nothing. */
    static PrefetchedHost nothing(Host host) {
        PrefetchedHost nothing = new PrefetchedHost(host, new LearnedValues());
        nothing.over();
        return nothing;
    }

    /** Works out the tasks as far as they can be now, and asks the host what they want to see. */
    void look(Play play, List<Task> tasks, CallResolver calls, Hosts hosts)
            throws InterruptedException {
        try {
            ask(play, tasks, calls, hosts);
        } finally {
            over();
        }
    }

    private void ask(Play play, List<Task> tasks, CallResolver calls, Hosts hosts)
            throws InterruptedException {
        long then = world.changes();
        Map<Task, List<TurnThen>> turns = new HashMap<>();
        SequencedMap<Question, Answer> answers = new LinkedHashMap<>();
        for (Task task : tasks) {
            List<TurnThen> all = new ArrayList<>();
            for (CallResolver.Turn turn : calls.turns(play, task, host, world.seen(host.name()))) {
                CallResolution prepared = turn.prepare(world.seen(host.name()));
                all.add(new TurnThen(turn, prepared));
                asked(prepared).ifPresent(a -> answers.put(a, new Answer()));
            }
            turns.put(task, all);
        }
        workedOut.complete(new WorkedOut(then, turns, answers));
        Map<RunAs, List<Question>> byRights = new LinkedHashMap<>();
        answers.sequencedKeySet()
                .forEach(a -> byRights.computeIfAbsent(a.rights(), _ -> new ArrayList<>()).add(a));
        for (var same : byRights.entrySet()) {
            Iterator<Answer> next = same.getValue().stream().map(answers::get).iterator();
            try {
                hosts.to(host.name(), same.getKey())
                        .look(
                                same.getValue().stream().map(Question::script).toList(),
                                reply -> next.next().complete(Optional.of(reply)));
            } catch (Failure failure) {
                // The script that did not end is the first without an answer. Anything else, such
                // as a connection that broke, is told or mended when the task itself asks.
                if (failure.kind() == Failure.Kind.FAILED && next.hasNext()) {
                    next.next().completeExceptionally(failure);
                }
            }
        }
    }

    /** Answers that several tasks share are looked after where they are shared. */
    private Optional<Question> asked(CallResolution turn) {
        return turn instanceof CallResolution.Ready<?, ?> ready
                        && ready.on().equals(host.name())
                        && ready.observe() instanceof ObservationMethod.Scripted<?> s
                        && !(s.script().impact() instanceof Script.Impact.Shared)
                ? Optional.of(new Question(ready.rights(), s.script()))
                : Optional.empty();
    }

    /**
     * The turns of a task here. What they come to is worked out once, unless something has come to
     * light since that may matter to it.
     */
    List<CallResolver.Turn> turns(Play play, Task task, CallResolver calls)
            throws InterruptedException {
        WorkedOut known = ended(workedOut);
        List<TurnThen> turns = known.turns().get(task);
        if (turns == null || known.then() != world.changes()) {
            return calls.turns(play, task, host, world.seen(host.name()));
        }
        return turns.stream()
                .<CallResolver.Turn>map(w ->
                        seen ->
                                known.then() == world.changes()
                                        ? w.prepared()
                                        : w.turn().prepare(seen))
                .toList();
    }

    /** The host as a planned task sees it: it is not asked again what it was asked ahead. */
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
                Answer answer = ended(workedOut).answers().get(new Question(rights, script));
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

    private static WorkedOut ended(CompletableFuture<WorkedOut> workedOut)
            throws InterruptedException {
        try {
            return workedOut.get();
        } catch (ExecutionException never) {
            throw new IllegalStateException(never);
        }
    }

    /** Nothing more will come: who still waits asks by itself. */
    private void over() {
        boolean _ = workedOut.complete(WorkedOut.NOTHING);
        workedOut.join().answers().values().forEach(a -> a.complete(Optional.empty()));
    }
}
