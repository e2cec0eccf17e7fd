package dev.rappel.cli.session;

import dev.rappel.engine.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An empty file in the directory of a run, whose name identifies the saved plan that the run applies. The journal
 * cannot tell: it holds the plan that was created to check the saved one, which has another ID.
 */
public final class AppliedPlanMarker {
    private AppliedPlanMarker() {}

    public static void write(Path run, Plan saved) {
        try {
            Files.createFile(file(run, saved));
        } catch (IOException unwritable) {
            // A repeat of the plan is refused all the same, as out of date.
        }
    }

    static boolean exists(Path run, Plan saved) {
        return Files.exists(file(run, saved));
    }

    /** The time of its creation identifies a plan better than its three-character ID does. */
    private static Path file(Path run, Plan saved) {
        return run.resolve("applies-" + saved.made().toEpochMilli());
    }
}
