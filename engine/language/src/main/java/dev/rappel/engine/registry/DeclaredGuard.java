package dev.rappel.engine.registry;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.text.Failure;
import java.util.List;

/** A service guard that a guard file declares. A user's file applies only to the hosts that name it. */
public interface DeclaredGuard extends ServiceGuard {

    /** Returns one line about what it guards; may be empty. */
    String description();

    /** Returns the names of the inventory variables that it reads. */
    List<String> variables();

    /** Returns those of the {@link #variables} whose values must be masked. */
    List<String> secretVariables();

    /**
     * Whether the targets include a running server of this service, even one that is not clustered.
     *
     * @param detected the result of {@link #detection}
     */
    boolean recognizes(List<Disruption.Target> targets, ScriptResult detected);

    /** Queries each member of the service on a host, without waiting. Read-only. */
    List<GuardReport> inspect(HostAccess host, GuardSettings settings) throws Failure, InterruptedException;
}
