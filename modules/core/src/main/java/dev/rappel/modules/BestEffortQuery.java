package dev.rappel.modules;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;

/** Reads what no safety decision rests on, such as the log for an error message. See {@link SafetyQuery} otherwise. */
public final class BestEffortQuery {
    private BestEffortQuery() {}

    /** Returns whatever the script has printed, even if it has failed. */
    public static String output(HostAccess host, Script script) throws Failure, InterruptedException {
        return host.run(script).out();
    }
}
