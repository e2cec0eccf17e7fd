package dev.rappel.engine.simulation;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An entry in the task list of a generated playbook. */
sealed interface TaskSpec {
    /** Returns the entry as a YAML flow mapping. */
    String yaml();

    /** Returns the module calls in this entry, in order. */
    Stream<Call> calls();

    /** Returns the blocks in this entry, including itself. */
    default Stream<Block> blocks() {
        return Stream.of();
    }

    /** Returns the simpler lists of entries that could replace this one. */
    Stream<List<TaskSpec>> simplifications();

    /**
     * A call of a simulated module.
     *
     * @param name the task's name, which is also passed to the module so that operations can be traced to the task
     * @param keywords further task keywords, each as {@code key: value}
     */
    record Call(String name, String module, String arguments, List<String> keywords) implements TaskSpec {
        Call with(String keyword) {
            return new Call(name, module, arguments, Lists.append(keywords, keyword));
        }

        @Override
        public String yaml() {
            return Stream.concat(
                            Stream.of("name: " + name, "%s: {task: %s, %s}".formatted(module, name, arguments)),
                            keywords.stream())
                    .collect(Collectors.joining(", ", "{", "}"));
        }

        @Override
        public Stream<Call> calls() {
            return Stream.of(this);
        }

        @Override
        public Stream<List<TaskSpec>> simplifications() {
            return Lists.withoutOne(keywords).map(fewer -> List.of(new Call(name, module, arguments, fewer)));
        }
    }

    /** Runs the handlers that have been notified so far. */
    record Flush() implements TaskSpec {
        @Override
        public String yaml() {
            return "{meta: flush_handlers}";
        }

        @Override
        public Stream<Call> calls() {
            return Stream.of();
        }

        @Override
        public Stream<List<TaskSpec>> simplifications() {
            return Stream.of();
        }
    }

    record Block(Optional<String> when, List<TaskSpec> body, List<TaskSpec> rescue, List<TaskSpec> always)
            implements TaskSpec {
        @Override
        public String yaml() {
            return "{block: " + yamlOf(body)
                    + (rescue.isEmpty() ? "" : ", rescue: " + yamlOf(rescue))
                    + (always.isEmpty() ? "" : ", always: " + yamlOf(always))
                    + when.map(condition -> ", " + condition).orElse("") + "}";
        }

        private static String yamlOf(List<TaskSpec> tasks) {
            return tasks.stream().map(TaskSpec::yaml).collect(Collectors.joining(", ", "[", "]"));
        }

        @Override
        public Stream<Call> calls() {
            return children().flatMap(TaskSpec::calls);
        }

        @Override
        public Stream<Block> blocks() {
            return Stream.concat(Stream.of(this), children().flatMap(TaskSpec::blocks));
        }

        private Stream<TaskSpec> children() {
            return Stream.of(body, rescue, always).flatMap(List::stream);
        }

        @Override
        public Stream<List<TaskSpec>> simplifications() {
            Stream<Block> smaller = Stream.of(
                            simplify(body).map(tasks -> new Block(when, tasks, rescue, always)),
                            simplify(rescue).map(tasks -> new Block(when, body, tasks, always)),
                            simplify(always).map(tasks -> new Block(when, body, rescue, tasks)))
                    .flatMap(Function.identity());
            return Stream.concat(Stream.of(body), smaller.map(List::<TaskSpec>of));
        }
    }

    static List<String> names(List<TaskSpec> tasks) {
        return tasks.stream().flatMap(TaskSpec::calls).map(Call::name).toList();
    }

    /** Returns the lists in which one entry is removed or simplified. */
    static Stream<List<TaskSpec>> simplify(List<TaskSpec> tasks) {
        return Stream.concat(Lists.withoutOne(tasks), Lists.replacingOne(tasks, TaskSpec::simplifications));
    }
}
