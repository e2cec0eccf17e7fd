package dev.rappel.modules;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;

/**
 * A read-only script on whose answer a safety decision rests. Its output can be read only if it has succeeded, so that
 * a script that was killed, or that lacks a program, is never taken for "no problem".
 *
 * <p>The script names the programs that it calls with {@code need}, prints its answer, and exits with 0. It may
 * use the functions of {@code need.sh} and {@code fallbacks.sh}.
 *
 * @param subject completes "cannot check …"
 * @param script for {@link HostAccess#prefetch}
 */
public record SafetyQuery(String subject, Script script) {
    private static final String FUNCTIONS = ShellResource.compact(SafetyQuery.class, "need.sh")
            + ShellResource.compact(SafetyQuery.class, "fallbacks.sh");
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);
    private static final int MAX_ATTEMPTS = 3;
    private static final int NOT_FOUND = 127;

    /** Why a query has no answer. */
    public enum Reason implements Failure.Reason {
        MISSING_PROGRAM,
        SCRIPT_FAILED
    }

    public static SafetyQuery of(String subject, String text, String... parameters) {
        return of(subject, text, DEFAULT_TIMEOUT, parameters);
    }

    public static SafetyQuery of(String subject, String text, Duration timeout, String... parameters) {
        return new SafetyQuery(subject, ScriptFactory.reading(withFunctions(text), timeout, parameters));
    }

    /** Returns a query whose answer serves all who ask the same, for this long or until the host may have changed. */
    public SafetyQuery sharedFor(Duration lifetime) {
        String question = script.text() + script.parameters();
        return new SafetyQuery(subject, script.withImpact(new Script.Impact.Shared(question, lifetime)));
    }

    /** Inserts the shell functions after a script's opening comment, which stays first to identify the script. */
    public static String withFunctions(String text) {
        int end = 0;
        while (text.startsWith("#", end) && text.indexOf('\n', end) >= 0) {
            end = text.indexOf('\n', end) + 1;
        }
        return text.substring(0, end) + FUNCTIONS + text.substring(end);
    }

    /**
     * Returns the lines of the answer. A script that fails is retried.
     *
     * @throws Failure with a {@link Reason} if there is no answer
     */
    public List<String> lines(HostAccess host) throws Failure, InterruptedException {
        return output(host).lines().toList();
    }

    /** Like {@link #lines}, as one text. */
    public String output(HostAccess host) throws Failure, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            ScriptResult reply = host.run(script);
            if (reply.ok()) {
                return reply.out();
            }
            boolean missing = reply.status() == NOT_FOUND;
            if (missing || attempt == MAX_ATTEMPTS) {
                throw Failure.of(Failure.Kind.FAILED, "cannot check " + subject + " on " + host.name())
                        .reason(missing ? Reason.MISSING_PROGRAM : Reason.SCRIPT_FAILED)
                        .why(
                                reply.err().isBlank()
                                        ? "exit status " + reply.status()
                                        : reply.err().strip())
                        .help(missing ? "install the missing program" : "check the host, and run again");
            }
            host.pause(RETRY_INTERVAL);
        }
    }
}
