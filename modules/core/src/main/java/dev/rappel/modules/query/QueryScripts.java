package dev.rappel.modules.query;

import dev.rappel.engine.module.Script;
import dev.rappel.modules.ScriptFactory;
import java.time.Duration;
import java.util.List;

/** Creates read-only scripts with a task's own timeout. */
final class QueryScripts {
    private QueryScripts() {}

    static Script of(String text, Duration deadline, List<String> parameters) {
        return Script.of(text, deadline, ScriptFactory.values(parameters.stream()))
                .withImpact(Script.Impact.NONE);
    }
}
