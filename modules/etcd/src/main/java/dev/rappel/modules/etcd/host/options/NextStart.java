package dev.rappel.modules.etcd.host.options;

import dev.rappel.modules.etcd.host.member.HostProblem;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the host has against a start with options that are not written yet. It does not block {@code etcd.options},
 * because a later task may still provide what is missing; {@code etcd.start} reports it in the plan.
 *
 * @param refersToHost whether the new options name files, directories or addresses
 */
public record NextStart(boolean refersToHost, Optional<HostProblem> blocker) {
    private static final Pattern REFERS_TO_HOST =
            Pattern.compile(".*-(urls|file|dir)|name|log-outputs?|auth-token|feature-gates");

    static NextStart of(Map<String, String> options, Optional<HostProblem> blocker) {
        return new NextStart(options.keySet().stream().anyMatch(REFERS_TO_HOST.asMatchPredicate()), blocker);
    }

    /**
     * Combines the findings of two tasks, each of which was checked without the other's options. If both refer to the
     * host, as a certificate and then its key do, neither finding holds.
     */
    NextStart then(NextStart later) {
        if (refersToHost && later.refersToHost) {
            return new NextStart(true, Optional.empty());
        }
        if (refersToHost || later.refersToHost) {
            return refersToHost ? this : later;
        }
        // Both have found what was wrong before, unless one of them corrects it.
        return blocker.isEmpty() ? this : later;
    }
}
