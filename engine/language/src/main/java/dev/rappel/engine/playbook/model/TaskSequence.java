package dev.rappel.engine.playbook.model;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds the tasks of a play, with its handlers in place.
 *
 * <p>A handler is an ordinary task under the condition that it has been {@linkplain Notification notified}. Each flush
 * becomes a copy of the handlers that may be pending at that point, in the order of their definition. Handlers are
 * therefore planned, guarded, journalled and resumed like any other task.
 */
public final class TaskSequence {

    /**
     * @param topics the names that notify the handler
     * @param tasks returns the handler's tasks; called once for each copy
     */
    public record Handler(Set<String> topics, Supplier<List<Task>> tasks, SourceSpan span) {
        public Handler {
            topics = Set.copyOf(topics);
        }

        /** Whether the task lists one of the topics, or a template that may yield one. */
        public boolean mayBeNotifiedBy(Task task) {
            return task.notified().stream()
                    .anyMatch(topic -> !(topic instanceof TemplatedValue.Known(Value.Scalar name, var _))
                            || topics.contains(name.written()));
        }
    }

    /** @param listeners the {@link Notification#variable}s of the handlers, by topic */
    public record Built(List<Task> tasks, Map<String, List<String>> listeners) {
        /** Returns a copy in which every task has this condition. */
        public Built within(ConditionalInclude condition) {
            return new Built(
                    tasks.stream()
                            .map(task -> task.within(List.of(condition), List.of(), condition.id()))
                            .toList(),
                    listeners);
        }
    }

    private sealed interface Step {}

    private record Run(Task task) implements Step {}

    private record Flush(List<ConditionalInclude> includes, List<BlockSection> sections) implements Step {}

    private final SourceSpan play;
    private final List<Step> steps = new ArrayList<>();

    public TaskSequence(SourceSpan play) {
        this.play = play;
    }

    public void add(Task task) {
        steps.add(new Run(task));
    }

    /** Runs the pending handlers at this point, unless one of the enclosing includes is skipped. */
    public void flush(List<ConditionalInclude> includes, List<BlockSection> sections) {
        steps.add(new Flush(List.copyOf(includes), List.copyOf(sections)));
    }

    public Built build(List<Handler> handlers) {
        Expansion expansion = new Expansion(handlers);
        for (Step step : steps) {
            switch (step) {
                case Run(Task task) -> expansion.add(task);
                case Flush(var includes, var sections) -> expansion.flush(includes, sections);
            }
        }
        Map<String, List<String>> listeners = new HashMap<>();
        for (int i = 0; i < handlers.size(); i++) {
            for (String topic : handlers.get(i).topics()) {
                listeners.computeIfAbsent(topic, _ -> new ArrayList<>()).add(variable(i));
            }
        }
        return new Built(List.copyOf(expansion.tasks), listeners);
    }

    private String variable(int handler) {
        return "handler " + handler + " of " + play.at();
    }

    private final class Expansion {
        private final List<Handler> handlers;
        private final List<Task> tasks = new ArrayList<>();

        /** The tasks that may have notified each handler since it was last certain to run. */
        private final Map<Integer, List<Integer>> notifiers = new HashMap<>();

        Expansion(List<Handler> handlers) {
            this.handlers = handlers;
        }

        void add(Task task) {
            for (int i = 0; i < handlers.size() && !task.notified().isEmpty(); i++) {
                if (handlers.get(i).mayBeNotifiedBy(task)) {
                    notifiers.computeIfAbsent(i, _ -> new ArrayList<>()).add(tasks.size());
                }
            }
            tasks.add(task);
        }

        void flush(List<ConditionalInclude> includes, List<BlockSection> sections) {
            // A host may skip a rescue, or leave a body early, with its notifications still pending.
            boolean certain = includes.isEmpty()
                    && sections.stream()
                            .allMatch(section -> section.part() == BlockSection.Part.ALWAYS
                                    || Stream.of(Hook.values())
                                            .map(BlockSection::of)
                                            .anyMatch(section::equals));
            for (int i = 0; i < handlers.size(); i++) {
                List<Integer> pending = certain ? notifiers.remove(i) : notifiers.get(i);
                if (pending != null) {
                    Handler handler = handlers.get(i);
                    List<ConditionalInclude> conditions = new ArrayList<>(includes);
                    String copy = variable(i) + " at task " + tasks.size();
                    conditions.add(new ConditionalInclude(
                            copy, List.of(new Notification(variable(i), pending, handler.span())), TaskScope.LEARNED));
                    handler.tasks().get().forEach(task -> add(task.within(conditions, sections, copy)));
                }
            }
        }
    }
}
