package dev.rappel.engine.playbook.read;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.value.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Suggests an {@code until} condition that uses only the fields of the task's own result. */
final class UntilHint {
    private UntilHint() {}

    /** @param registered the name that the task registers its result under */
    static String of(List<DeclaredOutput> result, Optional<String> registered) {
        String name = registered.orElse("result");
        String start =
                "add the condition to wait for: " + (registered.isEmpty() ? "`register: " + name + "` and " : "");
        if (hasNumber(result, "rc")) {
            return start + "`until: " + name + ".rc == 0`";
        } else if (hasNumber(result, "status")) {
            return start + "`until: " + name + ".status == 200`";
        }
        String fields = result.stream()
                .map(field -> "`" + name + "." + field.name() + "`")
                .collect(Collectors.joining(", "));
        return start + "`until`" + (fields.isEmpty() ? "" : ", which can test " + fields);
    }

    private static boolean hasNumber(List<DeclaredOutput> result, String name) {
        return result.stream().anyMatch(field -> field.name().equals(name) && field.type() == ValueType.Simple.INT);
    }
}
