package dev.rappel.engine.host;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Identifies one change on its host, so that the backups of successive changes to a path have different names. The
 * scripts of its acts and of its {@link Undo} receive it by mentioning the variable {@value #VARIABLE}.
 *
 * @param text usable in a file name
 */
public record ChangeId(String text) {
    public static final String VARIABLE = "rappel_change";

    /** Returns a new ID that begins with the name of the run. */
    public static ChangeId create(String run) {
        String random = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        return new ChangeId(run.replaceAll("[^\\w-]", "_") + "-" + random);
    }

    /** Passes this ID to a script that asks for it. */
    public Script bind(Script script) {
        return ((Step.Run) UndoInspection.bind(new Step.Run(script), VARIABLE, text)).script();
    }

    /** Stores this ID in the steps of an undo, so that it is journalled with them. */
    public Undo bind(Undo undo) {
        return undo instanceof Undo.Steps(var steps, var then, var tidy)
                ? new Undo.Steps(bind(steps), bind(then), bind(tidy))
                : undo;
    }

    private List<Step> bind(List<Step> steps) {
        return steps.stream()
                .map(step -> UndoInspection.bind(step, VARIABLE, text))
                .toList();
    }
}
