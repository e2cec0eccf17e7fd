package dev.rappel.modules.file.path;

import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ScriptFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/** Support for observations that take several round trips. */
public final class HostQueries {
    private HostQueries() {}

    /** Returns an observation that fails. A plan treats it as known later if earlier tasks change anything. */
    public static <S> ObservationMethod<S> failing(Failure failure) {
        return new ObservationMethod.Direct<>(_ -> {
            throw failure;
        });
    }

    /** Decodes output that consists of NUL-terminated fields, in base64. */
    public static List<String> fields(ScriptResult reply, String what) throws Failure {
        String output = QueryModule.output(reply, what, "check the path, or add `become: true` to the task");
        List<String> fields =
                List.of(new String(Base64.getMimeDecoder().decode(output), StandardCharsets.UTF_8).split("\0", -1));
        return fields.subList(0, fields.size() - 1);
    }

    public static Script script(String text, Duration deadline, List<String> parameters) {
        return Script.of(text, deadline, ScriptFactory.values(parameters.stream()));
    }
}
