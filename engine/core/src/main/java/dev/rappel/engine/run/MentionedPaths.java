package dev.rappel.engine.run;

import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.state.RunPlaybook;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the paths whose file names occur in the arguments of some tasks, which may therefore need those files. */
record MentionedPaths(List<String> texts) implements Predicate<String> {
    /** Takes the arguments both as written and as evaluated, because some are known only after earlier tasks. */
    static MentionedPaths of(RunPlaybook playbook, int play, String host, Stream<Task> tasks) {
        return new MentionedPaths(tasks.flatMap(task -> Stream.concat(
                        task.argumentSources().values().stream(),
                        playbook.ignoringConditions(play, task, host)
                                .flatMap(call -> texts(call.call().args()))))
                .toList());
    }

    private static Stream<String> texts(@Nullable Object argument) {
        return switch (argument) {
            case String text -> Stream.of(text);
            case Path file -> Stream.of(file.toString());
            case Optional<?> optional -> optional.stream().flatMap(MentionedPaths::texts);
            case Collection<?> items -> items.stream().flatMap(MentionedPaths::texts);
            case Map<?, ?> fields -> texts(fields.values());
            case Record fields ->
                Stream.of(fields.getClass().getRecordComponents()).flatMap(part -> texts(read(fields, part)));
            case null, default -> Stream.empty();
        };
    }

    private static @Nullable Object read(Record fields, RecordComponent part) {
        try {
            Method accessor = part.getAccessor();
            // The record of a module's arguments need not be public.
            return accessor.trySetAccessible() ? accessor.invoke(fields) : null;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the argument " + part.getName(), e);
        }
    }

    @Override
    public boolean test(String path) {
        Pattern name =
                Pattern.compile("(?<![\\w.-])" + Pattern.quote(new Subject.FilePath(path).name()) + "(?![\\w.=-])");
        return texts.stream().anyMatch(text -> name.matcher(text).find());
    }
}
