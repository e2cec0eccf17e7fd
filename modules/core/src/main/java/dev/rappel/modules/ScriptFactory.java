package dev.rappel.modules;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Creates scripts with string parameters and a one-minute timeout, which suits most modules. */
public final class ScriptFactory {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    private ScriptFactory() {}

    /** Creates a read-only script. */
    public static Script reading(String text, String... parameters) {
        return reading(text, DEFAULT_TIMEOUT, parameters);
    }

    /** Creates a step that modifies the host. */
    public static Step step(String text, String... parameters) {
        return step(text, DEFAULT_TIMEOUT, parameters);
    }

    /** Like {@link #reading(String, String...)}, with another timeout. */
    public static Script reading(String text, Duration timeout, String... parameters) {
        return Script.of(text, timeout, values(Stream.of(parameters))).withImpact(Script.Impact.NONE);
    }

    /** Like {@link #step(String, String...)}, with another timeout. */
    public static Step step(String text, Duration timeout, String... parameters) {
        return new Step.Run(Script.of(text, timeout, values(Stream.of(parameters))));
    }

    /** Converts strings to script parameters. */
    public static Value[] values(Stream<String> texts) {
        return texts.map(Value.Text::new).toArray(Value[]::new);
    }

    /** Loads a script from a resource in the package of the given class. */
    public static String text(Class<?> owner, String file) {
        return ShellResource.text(owner, file);
    }

    /**
     * Parses the {@code name=value} lines of a script's output.
     *
     * @param what the error message if the script failed
     */
    public static Map<String, String> parseOutput(ScriptResult reply, String what) throws Failure {
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.FAILED, what)
                    .why(reply.lastLines().stream().reduce((_, last) -> last).orElse(""));
        }
        return NameValueParser.pairs(reply);
    }

    /**
     * Returns a blocked change for an operation that requires root. {@code what} completes the message "only root may
     * …".
     */
    public static <S> Change<S> onlyRoot(String what) {
        return new Change.Blocked<>("only root may " + what, "add `become: true` to the task");
    }
}
