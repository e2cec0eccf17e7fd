package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * A POSIX sh script to run on a host.
 *
 * <p>Variable data goes into {@code parameters} ({@code $1}, {@code $2}, …) and {@code
 * environment}, never into the script text, so user input is never parsed by a shell. A {@link
 * Value.Secret} is passed to the script in clear text and masked wherever it is recorded.
 *
 * @param text the script; runs with {@code LC_ALL=C}, a fixed PATH and no terminal
 * @param parameters scalars or secrets
 * @param environment variables for this script only
 * @param deadline the timeout after which it is killed and counts as failed
 * @param impact what it may do to the host
 * @param command a user's command that it runs, for the host's audit log; empty if there is none
 */
public record Script(
        String text,
        List<Value> parameters,
        SequencedMap<String, Value> environment,
        Duration deadline,
        Impact impact,
        String command) {

    /**
     * A shell variable that may cache the output of {@code id}, which many tasks need. Scripts use
     * it as {@code ${rappel_id:-$(id)}} to save a process.
     */
    public static final String ID = "rappel_id";

    /** The impact of a script on its host. */
    public sealed interface Impact {
        /** The script may modify anything on the host. */
        Impact ANY = new Any();

        /** The script is read-only. */
        Impact NONE = new None();

        /** The impact of a script that may modify anything on the host. */
        record Any() implements Impact {}

        /** The impact of a read-only script. */
        record None() implements Impact {}

        /**
         * Read-only, with a result that is cached until something may have modified the host.
         *
         * @param question the cache key: scripts with the same key and user may share a result,
         *     whatever their text
         * @param age the maximum age of a cached result; zero forces a new run
         */
        record Shared(String question, Duration age) implements Impact {}
    }

    /** Creates a script that may change anything. */
    public Script(String text, List<Value> parameters, SequencedMap<String, Value> environment, Duration deadline) {
        this(text, parameters, environment, deadline, Impact.ANY);
    }

    public Script(
            String text,
            List<Value> parameters,
            SequencedMap<String, Value> environment,
            Duration deadline,
            Impact impact) {
        this(text, parameters, environment, deadline, impact, "");
    }

    /** Returns a copy that names the user's command, given as its words. Secret ones are left out. */
    public Script running(List<Value> words) {
        String line = words.stream()
                .map(word -> word instanceof Value.Text(String plain) ? plain : Value.Secret.MASK)
                .collect(Collectors.joining(" "));
        return new Script(text, parameters, environment, deadline, impact, line);
    }

    /** Returns a copy with other code and variables, which do the same work under further conditions. */
    public Script wrapped(String code, SequencedMap<String, Value> variables) {
        return new Script(code, parameters, variables, deadline, impact, command);
    }

    /** Returns a copy with the given impact. */
    public Script withImpact(Impact known) {
        return new Script(text, parameters, environment, deadline, known, command);
    }

    public Script {
        parameters = List.copyOf(parameters);
        environment = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(environment));
        if (deadline.isNegative() || deadline.isZero()) {
            throw new IllegalArgumentException("the script timeout must be positive: " + deadline);
        }
    }

    /** Creates a script without environment variables. */
    public static Script of(String text, Duration deadline, Value... parameters) {
        return new Script(text, List.of(parameters), new LinkedHashMap<>(), deadline);
    }
}
