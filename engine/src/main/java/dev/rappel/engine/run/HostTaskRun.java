package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.plan.CallResolution;
import dev.rappel.engine.plan.CallResolver;
import dev.rappel.engine.plan.ConditionEvaluator;
import dev.rappel.engine.plan.HostPartitions;
import dev.rappel.engine.plan.IncludeConditionEvaluator;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.RegisteredResultBuilder;
import dev.rappel.engine.plan.TaskEvaluation;
import dev.rappel.engine.plan.ValueJson;
import dev.rappel.engine.playbook.Play;
import dev.rappel.engine.playbook.RetrySettings;
import dev.rappel.engine.playbook.Task;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** One task on one host: its turns one after the other, each repeated where the task says so. */
final class HostTaskRun {
    private final PlayGuards guards;
    private final BatchInterruptions interruptions;
    private final RunContext context;
    private final Play play;
    private final PlayPlan plan;
    private final HostPartitions parts;
    private final Task task;
    private final int number;
    private final Host host;
    private final List<Value.Fields> results = new ArrayList<>();
    private final SequencedMap<String, Value> facts = new LinkedHashMap<>();

    /** The failure of the last try of a turn. */
    private Optional<Failure> lastTry = Optional.empty();

    /** The turns that are not done yet; empty before the first {@link #run}. */
    private final Deque<CallResolver.Turn> pendingTurns = new ArrayDeque<>();

    private int nextTurn;

    HostTaskRun(
            PlayGuards guards,
            BatchInterruptions interruptions,
            Task task,
            int number,
            String host) {
        this.guards = guards;
        this.interruptions = interruptions;
        this.context = guards.context();
        this.play = guards.play();
        this.plan = guards.plan();
        this.parts = guards.partitions();
        this.task = task;
        this.number = number;
        this.host = context.host(host);
    }

    /** The names for later tasks: facts, variables that were set, the registered result. */
    SequencedMap<String, Value> learnt() {
        SequencedMap<String, Value> all = new LinkedHashMap<>(facts);
        task.register()
                .filter(_ -> !IncludeConditionEvaluator.keep(play, task, host, seen()))
                .ifPresent(
                        name -> evaluation().registered(results).ifPresent(v -> all.put(name, v)));
        return all;
    }

    /** Does all turns. After {@link HostResult.Deferred}, another call continues with that turn. */
    HostResult run() throws InterruptedException {
        if (pendingTurns.isEmpty()) {
            pendingTurns.addAll(context.calls().turns(play, task, host, seen()));
        }
        for (; !pendingTurns.isEmpty(); pendingTurns.remove(), nextTurn++) {
            context.stop().check();
            HostResult result = turn(nextTurn, pendingTurns.element());
            if (!(result instanceof HostResult.Well)) {
                return result;
            }
        }
        return new HostResult.Well();
    }

    /** The names on the host, with those of earlier turns. */
    private NameBindings seen() {
        NameBindings before = context.values().seen(host.name());
        return name -> {
            Value told = facts.get(name);
            return told == null ? before.find(name) : new NameBindings.Known(told);
        };
    }

    private TaskEvaluation evaluation() {
        return new TaskEvaluation(play, task, host, seen());
    }

    private HostResult turn(int turn, CallResolver.Turn begins) throws InterruptedException {
        CallResolution prepared = begins.prepare(seen());
        String title =
                prepared instanceof CallResolution.Ready<?, ?> ready
                        ? ready.title()
                        : CallResolver.title(task, evaluation().names());
        Event.TaskPlace place =
                new Event.TaskPlace(
                        plan.number(),
                        number,
                        turn,
                        host.name(),
                        context.settings().secrets().mask(title));
        TimeSource.Stopwatch watch = context.time().stopwatch();
        context.tell(new Event.TaskStarted(context.now(), place));
        context.background().phase(host.name(), place.title(), task.module().name(), plan.rolls());
        try {
            new HostPrecheck(context, play, plan, parts, host).before(place);
        } catch (Failure drifted) {
            return failed(place, drifted, watch);
        }
        return switch (prepared) {
            case CallResolution.Skipped(String condition) -> {
                results.add(RegisteredResultBuilder.skipped());
                end(place, Event.TaskEnd.SKIPPED, condition, watch);
                yield new HostResult.Well();
            }
            case CallResolution.Later(var names) ->
                    failed(
                            place,
                            Failure.of(Failure.Kind.REFUSED, place.title())
                                    .why("not known here: " + String.join(", ", names))
                                    .help("the task that sets it did not run on " + host.name()),
                            watch);
            case CallResolution.Wrong(Diagnostic diagnostic) ->
                    failed(place, wrong(place, diagnostic), watch);
            case CallResolution.Ready<?, ?> ready -> tries(place, begins, ready, watch);
        };
    }

    private static Failure wrong(Event.TaskPlace place, Diagnostic diagnostic) {
        return Failure.of(Failure.Kind.REFUSED, place.title())
                .why(
                        diagnostic.title()
                                + diagnostic.span().map(s -> " (" + s.at() + ")").orElse(""))
                .help(String.join("; ", diagnostic.helps()));
    }

    private HostResult tries(
            Event.TaskPlace place,
            CallResolver.Turn begins,
            CallResolution.Ready<?, ?> ready,
            TimeSource.Stopwatch watch)
            throws InterruptedException {
        lastTry = Optional.empty();
        try {
            return repeat(place, begins, ready, watch);
        } catch (InterruptedException stopped) {
            // There is no next try: what the last one began, and did not bring to its end, has
            // failed. Nothing has where the task only waits for something to come true.
            boolean begun =
                    context.changes().begun(host.name()).stream()
                            .anyMatch(b -> b.place().equals(place));
            if (lastTry.isEmpty() || !begun) {
                throw stopped;
            }
            return failed(place, lastTry.get(), watch);
        }
    }

    private HostResult repeat(
            Event.TaskPlace place,
            CallResolver.Turn begins,
            CallResolution.Ready<?, ?> first,
            TimeSource.Stopwatch watch)
            throws InterruptedException {
        int tries = 1 + task.retry().map(RetrySettings::retries).orElse(0);
        CallResolution.Ready<?, ?> ready = first;
        for (int n = 1; ; n++) {
            AttemptResult done = attempt(place, ready);
            lastTry =
                    done instanceof AttemptResult.Failed(Failure failure, boolean _)
                            ? Optional.of(failure)
                            : Optional.empty();
            AttemptResult attempt = judged(done, n, tries);
            switch (attempt) {
                case AttemptResult.Well well -> {
                    well(place, well, watch);
                    return new HostResult.Well();
                }
                case AttemptResult.Deferred _ -> {
                    context.tell(
                            new Event.Progress(
                                    context.now(),
                                    place,
                                    "queued: the members of a cluster are interrupted one at a time"));
                    return new HostResult.Deferred();
                }
                case AttemptResult.Failed(Failure failure, boolean again) -> {
                    if (!again || n >= tries) {
                        return failed(place, failure, watch);
                    }
                    context.tell(
                            new Event.Progress(
                                    context.now(),
                                    place,
                                    "try " + n + " of " + tries + ": " + failure.getMessage()));
                }
            }
            Duration delay = task.retry().map(RetrySettings::delay).orElse(Duration.ZERO);
            boolean _ =
                    context.stop()
                            .breakable(() -> {
                                context.time().pause(delay);
                                return true;
                            });
            if (begins.prepare(seen()) instanceof CallResolution.Ready<?, ?> again) {
                ready = again.withoutFinished();
            }
        }
    }

    private <A extends Record, S> AttemptResult attempt(
            Event.TaskPlace place, CallResolution.Ready<A, S> ready) throws InterruptedException {
        PlannedActs plannedActs =
                PlannedActs.of(
                        plan, number, host.name(), place.turn(), task.delegateTo().isPresent());
        try (HostAliases.Hold _ = context.machines().take(ready.on())) {
            return new ModuleCallRun<>(
                            context,
                            parts,
                            place,
                            ready,
                            plannedActs,
                            task.register().filter(play.names().secrets()::contains).isPresent(),
                            new PlayGuardTasks(context, parts, play, place),
                            new TaskGuards(guards, interruptions, task, place))
                    .attempt();
        } catch (RuntimeException broken) {
            // A module's own mistake must not keep what it began from being taken back.
            return new AttemptResult.Failed(
                    Failure.of(
                                    Failure.Kind.FAILED,
                                    "the module " + task.module().name() + " is broken")
                            .why(String.valueOf(broken))
                            .help("please report it, with the log of this run")
                            .cause(broken),
                    false);
        }
    }

    /** Applies the task's own conditions to a successful try. */
    private AttemptResult judged(AttemptResult attempt, int n, int tries) {
        if (!(attempt instanceof AttemptResult.Well well) || task.retry().isEmpty()) {
            return attempt;
        }
        NameBindings names = evaluation().names();
        NameBindings own = task.register().map(r -> names.with(r, well.result())).orElse(names);
        for (var until : task.retry().get().until()) {
            NameBindings now =
                    name ->
                            Optional.ofNullable(well.facts().fields().get(name))
                                    .<NameBindings.Bound>map(NameBindings.Known::new)
                                    .orElseGet(() -> own.find(name));
            EvaluationResult outcome = until.evaluate(now);
            if (!(outcome instanceof EvaluationResult.Known(Value.Bool(boolean truth, var _)))
                    || !truth) {
                well.begun().ifPresent(StartedChange::failedItself);
                String seen =
                        outcome instanceof EvaluationResult.Failed(Diagnostic diagnostic)
                                ? diagnostic.title()
                                : ValueText.line(
                                        ConditionEvaluator.seen(
                                                until, now, context.settings().secrets()));
                boolean last = n >= tries;
                String times = "it was tried " + n + (n == 1 ? " time" : " times");
                return new AttemptResult.Failed(
                        Failure.of(
                                        Failure.Kind.FAILED,
                                        (last ? "never came true: " : "not true yet: ")
                                                + until.text())
                                .why(!last ? seen : seen.isEmpty() ? times : times + ": " + seen)
                                .help(
                                        "where it only needs more time, raise `retries` ("
                                                + (tries - 1)
                                                + ") or `delay`"),
                        true);
            }
        }
        return attempt;
    }

    private void well(Event.TaskPlace place, AttemptResult.Well well, TimeSource.Stopwatch watch) {
        hide(task.register(), well.result());
        well.facts().fields().forEach((name, value) -> hide(Optional.of(name), value));
        results.add(well.result());
        facts.putAll(well.facts().fields());
        well.message().ifPresent(m -> message(place, m));
        context.tell(new Event.ResultKnown(context.now(), place, well.result(), well.facts()));
        end(place, well.changed() ? Event.TaskEnd.CHANGED : Event.TaskEnd.SAME, "", watch);
    }

    /** Masks the value of a name that the play calls secret, before it is written anywhere. */
    private void hide(Optional<String> name, Value value) {
        if (name.filter(play.names().secrets()::contains).isPresent()) {
            SecretTexts.tellAll(value, context.settings().secrets()::add);
        }
    }

    private void message(Event.TaskPlace place, Module.Message message) {
        String text =
                switch (message.value()) {
                    case Value.Scalar scalar -> context.settings().secrets().mask(scalar.written());
                    case Value.Secret _ -> Value.Secret.MASK;
                    default ->
                            new ValueJson(context.settings().secrets())
                                    .write(plain(message.value()))
                                    .toPrettyString();
                };
        context.tell(new Event.Message(context.now(), place, text, message.verbosity()));
    }

    /** The value without the marks by which the journal tells types apart. */
    private static Value plain(Value value) {
        return UntypedDecoder.map(
                value,
                leaf ->
                        switch (leaf) {
                            case Value.Whole(long number, String _) -> new Value.Whole(number);
                            case Value.Bool(boolean truth, String _) -> new Value.Bool(truth);
                            case Value.Scalar scalar -> new Value.Text(scalar.written());
                            case Value.Secret _ -> new Value.Text(Value.Secret.MASK);
                            default -> leaf;
                        });
    }

    private void end(
            Event.TaskPlace place, Event.TaskEnd end, String note, TimeSource.Stopwatch watch) {
        context.tell(new Event.TaskEnded(context.now(), place, end, note, watch.elapsed()));
    }

    private HostResult failed(Event.TaskPlace place, Failure failure, TimeSource.Stopwatch watch) {
        Failure masked = context.settings().secrets().mask(failure);
        context.tell(new Event.TaskFailed(context.now(), place, masked));
        end(place, Event.TaskEnd.FAILED, masked.what(), watch);
        return new HostResult.Failed(host.name(), masked);
    }
}
