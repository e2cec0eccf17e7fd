package dev.rappel.engine.playbook.read;

import dev.rappel.engine.playbook.check.KnownTagsAndVariables;
import dev.rappel.engine.playbook.check.NotifyCheck;
import dev.rappel.engine.playbook.check.RunOnceCheck;
import dev.rappel.engine.playbook.check.UnguardedCommandCheck;
import dev.rappel.engine.playbook.model.BecomeSettings;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.TagSelection;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TaskSequence;
import dev.rappel.engine.playbook.read.PlaybookDraft.PlayDraft;
import dev.rappel.engine.playbook.read.PlaybookDraft.TaskDraft;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the tasks, handlers and guard of a native play, and arranges them with its roles in execution order. */
final class PlayTasksReader {
    private final TaskReader reader;
    private final ExecutionOrder order;
    private final BecomeSettings become;
    private final Set<String> playTags;
    private final TagSelection selection;
    private final RunOnceCheck runOnce;
    private final DiagnosticCollector problems;

    /** The native tasks and handlers that have been read, whether or not tags select them. */
    private final List<Task> all = new ArrayList<>();

    private final Set<String> flushTags = new HashSet<>();
    private final List<Task> selected = new ArrayList<>();

    /** Whether all tasks could be read, so that all their {@code notify} keywords are known. */
    private boolean complete = true;

    PlayTasksReader(
            TaskReader reader,
            ExecutionOrder order,
            BecomeSettings become,
            Set<String> playTags,
            TagSelection selection,
            RunOnceCheck runOnce,
            DiagnosticCollector problems) {
        this.reader = reader;
        this.order = order;
        this.become = become;
        this.playTags = playTags;
        this.selection = selection;
        this.runOnce = runOnce;
        this.problems = problems;
    }

    /** Adds the tasks and flushes that the tags select. */
    void add(List<TaskDraft> drafts, TaskSequence sequence) {
        add(drafts, selection::selects, sequence);
    }

    private void add(List<TaskDraft> drafts, Predicate<Set<String>> wanted, TaskSequence sequence) {
        for (TaskDraft draft : drafts) {
            if (draft.meta().isPresent()) {
                TaskReader.Flush flush = reader.readFlush(draft, become, playTags, order.numberOf(draft));
                flushTags.addAll(flush.tags());
                if (wanted.test(flush.tags())) {
                    if (draft.isRescue()) {
                        // A rescue without tasks would not rescue.
                        reader.placeholder(draft).ifPresent(sequence::add);
                    }
                    sequence.flush(flush.conditions(), draft.sections());
                }
            } else {
                read(draft).filter(task -> wanted.test(task.tags())).ifPresent(task -> {
                    selected.add(task);
                    sequence.add(task);
                });
            }
        }
    }

    /**
     * Reads the play's own handlers and its hooks, which tags do not filter, and completes the sequence.
     *
     * @param ofRoles the handlers of the roles; empty if a role has errors
     */
    TaskSequence.Built finish(
            TaskSequence sequence,
            List<HandlerReader.Named> handlers,
            Optional<List<TaskSequence.Handler>> ofRoles,
            PlayDraft play) {
        boolean hasRoles = play.hasRoles();
        List<TaskSequence.Handler> own = handlers.stream().map(this::handler).toList();
        sequence.flush(List.of(), List.of());
        if (hasRoles) {
            // The handlers of roles come first, so one that another handler notifies may still be pending.
            sequence.flush(List.of(), List.of());
        }
        for (Hook hook : Hook.values()) {
            // A flush for an absent hook would turn a handler that is still pending into one.
            if (!play.hook(hook).isEmpty()) {
                add(play.hook(hook), _ -> true, sequence);
                sequence.flush(List.of(), List.of(BlockSection.of(hook)));
            }
        }
        TaskSequence.Built built = sequence.build(
                Stream.concat(ofRoles.orElse(List.of()).stream(), own.stream()).toList());

        NotifyCheck check = new NotifyCheck(problems);
        check.checkOrder(own);
        if (ofRoles.isPresent()) {
            all.forEach(task -> check.checkKnown(task, built.listeners().keySet()));
        }
        // The tasks of roles that tags leave out are not in the sequence.
        if (complete && ofRoles.isPresent() && (!hasRoles || selection.equals(TagSelection.ALL))) {
            List<Task> notifiers =
                    Stream.concat(all.stream(), built.tasks().stream()).toList();
            own.forEach(handler -> check.checkNotified(handler, notifiers));
        }
        return built;
    }

    private TaskSequence.Handler handler(HandlerReader.Named handler) {
        List<Task> tasks = handler.draft().tasks().stream()
                .filter(draft -> draft.meta().isEmpty())
                .flatMap(draft -> read(draft).stream())
                .toList();
        selected.addAll(tasks);
        return new TaskSequence.Handler(handler.topics(), () -> tasks, handler.span());
    }

    private Optional<Task> read(TaskDraft draft) {
        Optional<Task> task = reader.read(draft, become, playTags, order.numberOf(draft));
        complete &= task.isPresent();
        task.ifPresent(all::add);
        task.filter(Task::runOnce)
                .ifPresent(once -> draft.node()
                        .entry("run_once")
                        .ifPresent(entry -> runOnce.check(once, entry.key().span())));
        return task;
    }

    /** Reads the guard, after all other tasks. */
    List<Task> readGuard(List<TaskDraft> drafts) {
        List<Task> guard = drafts.stream()
                .filter(draft -> draft.meta().isEmpty())
                .flatMap(draft -> reader.read(draft, become, playTags, order.numberOf(draft)).stream())
                .toList();
        // Waiting would make the guard's result stale.
        guard.stream()
                .filter(task -> task.retry().isPresent())
                .forEach(task -> problems.add(
                        Diagnostic.error(PlaybookErrorCode.STRATEGY, "a `guard` task cannot be retried", task.span())
                                .help("remove `until`: a guard checks the current state")));
        if (!guard.isEmpty()) {
            selected.forEach(new UnguardedCommandCheck(problems)::check);
        }
        return guard;
    }

    /** Reports the tags of the tasks, and the variables that supply their omitted arguments. */
    void collectNames(KnownTagsAndVariables known) {
        known.tags().addAll(flushTags);
        for (Task task : all) {
            known.tags().addAll(task.tags());
            task.module().arguments().stream()
                    .flatMap(a -> a.variable().stream())
                    .forEach(known::addSetting);
        }
    }
}
