package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a guard does once for a cluster before a change that is hard to take back, such as saving a snapshot before a
 * change of version. It changes no host, so it needs no approval.
 *
 * <p>The guard returns one with each review of that change. The engine takes the first, journals it, and skips the others,
 * also in a resumed run. An {@code undo} takes them too; the automatic rollback of a host and a rehearsal do not.
 */
public interface Safeguard {
    /**
     * A change that precedes the safeguard, and may make it unnecessary.
     *
     * @param module empty if the playbook no longer has its task
     * @param result empty in a plan
     */
    record Work(String host, String module, List<Act> acts, Optional<Value.MapValue> result) {}

    /**
     * @param members all for which it is no longer due
     * @param done what was done, with the actual values; empty in a plan, and if nothing was
     * @param notices a hazard that is not accepted stops the run, and leaves the safeguard due
     */
    record Outcome(Set<String> members, Optional<String> done, Notices notices) {}

    /** Names the change. The safeguard is due again for another one. */
    String change();

    /** Returns the names by which an earlier {@link Outcome#members} would include the member under review. */
    Set<String> names() throws Failure, InterruptedException;

    /**
     * Describes it for a plan. Read-only.
     *
     * @param earlier the job's successful work since the member's last safeguard, oldest first
     */
    Outcome preview(List<Work> earlier) throws Failure, InterruptedException;

    /** @param earlier as for {@link #preview} */
    Outcome take(List<Work> earlier) throws Failure, InterruptedException;
}
