package dev.rappel.engine.module;

import java.util.List;
import java.util.Set;

/**
 * The restart with which a rollback makes a member run its restored files.
 *
 * @param unit the member's {@link ServiceMember#unit}
 * @param step restarts the member, or starts it if it is down; idempotent
 */
public record MemberRestart(String unit, Disruption.Target target, Step step) {
    /**
     * What a rollback does on the member's host.
     *
     * @param acts those that it reverts, or has just reverted
     * @param controlled what it stops or restarts anyway, or must leave as it is
     */
    public record Reverted(List<Act> acts, Set<Disruption.Target> controlled) {}
}
