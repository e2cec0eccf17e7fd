package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * The protocol by which the steps of an {@link Undo} report on their subjects.
 *
 * <p>An <em>inspection</em> is a read-only step among {@link Undo.Steps#steps}. The engine runs it before a change is
 * reverted, to find blockers, and afterwards, to verify the result. Inspections and ordinary undo steps report on
 * standard output, one line per finding: {@code rappel-undo STATUS SUBJECT}.
 */
public final class UndoInspection {
    private static final String PREFIX = "rappel-undo";

    /** The environment variable that marks a script as an inspection; unlike the impact, it is journalled. */
    private static final String MARKER = "rappel_inspection";

    /** The variable in which an undo step that mentions it receives the subjects to leave alone, one per line. */
    public static final String SKIP = "rappel_skip";

    /** Like {@link #SKIP}, for the subjects that must be saved and reverted whatever their state. */
    public static final String OVERWRITE = "rappel_overwrite";

    /** The last parameter of a {@code tidy} step that deletes a backup because it holds a secret. */
    public static final String SECRET = "secret";

    private UndoInspection() {}

    /** What a step has found or done. Scripts print it in lower case. */
    public enum Status {
        /** The subject is as the change left it. */
        APPLIED,
        /** The subject is as it was before the change. */
        REVERTED,
        /** The subject is neither as the change left it nor as it was before. */
        MODIFIED,
        /** The backup that would restore the subject is gone. */
        NO_BACKUP,
        /** The subject is new, but is not removed because it holds data that could not be created again. */
        KEPT,
        /** The subject is a copy of a modified version, saved by an undo step before it restored the original. */
        SAVED,
        /** The backup of the subject was deleted at the end of the run, because it holds a secret. */
        SECRET
    }

    /**
     * @param subject a path or another name that identifies the subject on its host. A path that ends with a slash
     *     stands for a directory with everything in it.
     */
    public record Finding(Status status, String subject) {}

    /** Returns an inspection that runs this script. */
    public static Step step(Script script) {
        SequencedMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        environment.put(MARKER, new Value.Bool(true));
        return new Step.Run(
                new Script(script.text(), script.parameters(), environment, script.deadline(), Script.Impact.NONE));
    }

    public static boolean isInspection(Step step) {
        return step instanceof Step.Run(Script script) && script.environment().containsKey(MARKER);
    }

    /** Whether one of a step's first two parameters, which name its subject, satisfies the predicate. */
    public static boolean names(Step step, Predicate<String> subject) {
        return step instanceof Step.Run(Script script)
                && script.parameters().stream()
                        .limit(2)
                        .anyMatch(parameter -> parameter instanceof Value.Text(String text) && subject.test(text));
    }

    /** Whether the end of the run deletes a backup of this undo because it holds a secret. */
    public static boolean deletesSecret(Undo undo) {
        return undo instanceof Undo.Steps steps
                && steps.tidy().stream()
                        .anyMatch(step -> step instanceof Step.Run(Script script)
                                && !script.parameters().isEmpty()
                                && script.parameters().getLast().equals(new Value.Text(SECRET)));
    }

    public static boolean mentions(Step step, String variable) {
        return step instanceof Step.Run(Script script) && script.text().contains(variable);
    }

    /** Passes a variable to a step that mentions it. */
    public static Step bind(Step step, String variable, String value) {
        if (!(step instanceof Step.Run(Script script)) || !mentions(step, variable)) {
            return step;
        }
        SequencedMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        environment.put(variable, new Value.Text(value));
        return new Step.Run(
                new Script(script.text(), script.parameters(), environment, script.deadline(), script.impact()));
    }

    /** Whether a change of one subject may alter what an inspection finds for another. */
    public static boolean alters(String changed, String inspected) {
        String tree = inspected.endsWith("/") ? inspected : inspected + "/";
        return (changed + "/").startsWith(tree) || (changed.endsWith("/") && tree.startsWith(changed));
    }

    /** Parses the findings in a step's output, ignoring all other lines. */
    public static List<Finding> findings(ScriptResult result) {
        List<Finding> findings = new ArrayList<>();
        for (String line : result.out().lines().toList()) {
            for (Status status : Status.values()) {
                String start = PREFIX + " " + status.name().toLowerCase(Locale.ROOT) + " ";
                if (line.startsWith(start)) {
                    findings.add(new Finding(status, line.substring(start.length())));
                }
            }
        }
        return findings;
    }
}
