package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.text.Failure;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the hooks of a {@link ChangeWindow} against what has happened on each host. */
record HookChecks(ChangeWindow window, Trace trace, Invariant.Reporter reporter) {

    /** What the commands of the hooks have done to one host, as a load balancer and a monitor would see it. */
    private static final class Surroundings {
        private Optional<String> silence = Optional.empty();
        private boolean begun;
        private boolean drained;
        private boolean failedAfter;
        private OpenHooks.Stage stage = OpenHooks.Stage.CLOSED;
        private int play;

        /** The commands whose end is in the journal, since the hooks were last complete. */
        private final Set<String> finished = new HashSet<>();
    }

    void check() {
        if (window.hasHooks()) {
            window.scenario().hosts().forEach(this::check);
        }
    }

    private void check(String host) {
        Surroundings around = new Surroundings();
        boolean recovering = false;
        boolean undoing = false;
        for (Trace.Entry entry : trace.entries()) {
            switch (entry) {
                case Trace.Logged(Event.RunStarted started) -> {
                    recovering = !started.plan().resumed().failures().isEmpty();
                    around.failedAfter = false;
                    undoing = started.plan().resumed().isUndo();
                }
                case Trace.Logged(Event.HooksProgressed hooks)
                when hooks.host().equals(host) -> {
                    if (undoing && around.stage != OpenHooks.Stage.CLOSED && hooks.play() != around.play) {
                        return; // The hooks of two plays are open, and their commands have the same names.
                    }
                    around.play = hooks.play();
                    // An undo that interrupts the host again starts over, however far the second hook had got.
                    if (undoing
                            && around.stage == OpenHooks.Stage.AFTER_BEGUN
                            && hooks.stage() == OpenHooks.Stage.CLOSED) {
                        around.finished.clear();
                    }
                    around.stage = hooks.stage();
                }
                case Trace.Logged(Event.BatchFailed _) -> recovering = true;
                case Trace.Logged(Event.TaskEnded ended)
                when ended.place().host().equals(host) -> end(around, ended);
                case Trace.Logged(Event.RunEnded ended)
                when entry.equals(trace.entries().getLast()) -> checkEnd(host, around, ended);
                case Operation operation when operation.host().equals(host) -> apply(around, operation, recovering);
                default -> {}
            }
        }
    }

    private static void end(Surroundings around, Event.TaskEnded ended) {
        String task = ended.place().title();
        if (ended.end() == Event.TaskEnd.FAILED) {
            around.failedAfter |=
                    List.of(ChangeWindow.ENABLE, ChangeWindow.UNSILENCE).contains(task);
        } else if (task.equals(ChangeWindow.UNSILENCE)) {
            around.finished.clear();
        } else if (ended.end() == Event.TaskEnd.CHANGED) {
            around.finished.add(task);
        }
    }

    private void apply(Surroundings around, Operation operation, boolean recovering) {
        boolean interrupts = operation.kind().isStart()
                || operation.kind() == Operation.Kind.STOP
                || (operation.kind() == Operation.Kind.RESTORE_SERVICE && operation.interruptsMember());
        // A rollback after a crash, and an `always` task after it, do not wait for a hook.
        if (interrupts && !around.drained && !recovering) {
            reporter.report(Invariant.HOOK_PRECEDES_INTERRUPTION, operation.toString());
        }
        if (operation.kind() != Operation.Kind.COMMAND || !ChangeWindow.HOOK_TASKS.contains(operation.task())) {
            return;
        }
        boolean startsOver =
                operation.task().equals(ChangeWindow.SILENCE) && around.finished.contains(ChangeWindow.ENABLE);
        if (startsOver) {
            around.finished.clear();
        } else if (around.finished.contains(operation.task())) {
            reporter.report(Invariant.FINISHED_COMMAND_RUNS_ONCE, operation.toString());
        }
        switch (operation.task()) {
            case ChangeWindow.SILENCE -> {
                around.begun = true;
                around.silence = Optional.of(operation.before().file("b"));
            }
            case ChangeWindow.DRAIN -> around.drained = operation.succeeded();
            case ChangeWindow.ENABLE -> {
                around.drained = false;
                if (!around.silence.map("enable-"::concat).equals(Optional.of(operation.subject()))) {
                    reporter.report(Invariant.SECOND_HOOK_SEES_RESULTS, operation + ", expected " + around.silence);
                }
            }
            default -> {
                if (around.drained && around.finished.contains(ChangeWindow.SILENCE)) {
                    reporter.report(
                            Invariant.SECOND_HOOK_SEES_RESULTS,
                            operation + " without the result of " + ChangeWindow.SILENCE);
                }
                around.begun = !operation.succeeded();
            }
        }
        boolean isSecond = List.of(ChangeWindow.ENABLE, ChangeWindow.UNSILENCE).contains(operation.task());
        if (isSecond && !operation.before().isServing()) {
            reporter.report(Invariant.SECOND_HOOK_FOLLOWS, "the member does not serve: " + operation);
        }
    }

    private void checkEnd(String host, Surroundings around, Event.RunEnded ended) {
        Trace run = trace.lastRun();
        if (!around.begun || run.events(Event.PlayStarted.class).findAny().isEmpty()) {
            return;
        }
        boolean lost = run.operations(host).anyMatch(operation -> operation.kind() == Operation.Kind.DISCONNECT);
        if (trace.state().host(host).isServing() && !lost && !around.failedAfter) {
            reporter.report(Invariant.SECOND_HOOK_FOLLOWS, host + " serves, and is left between its hooks");
        }
        String result = ended.failure().map(Failure::help).orElse("")
                + run.events(Event.Message.class).map(Event.Message::text).toList();
        if (!result.matches("(?s).*" + host + " has not \\w+ its `after` hook.*")) {
            reporter.report(Invariant.SECOND_HOOK_FOLLOWS, "the result does not name " + host);
        }
    }
}
