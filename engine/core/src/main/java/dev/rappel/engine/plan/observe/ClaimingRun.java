package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.module.GuardVerdict;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A run that has claimed a cluster, as another run sees it.
 *
 * @param displaced whether the observing run has locked the hosts of all members that this one interrupts
 * @param work what may still be in progress of its interruptions
 */
public record ClaimingRun(List<Claim> claims, boolean displaced, List<Work> work) {
    /** A reservation that was renewed longer ago may be that of a killed run, whose member can stay down. */
    public static final Duration MAX_LIVE_AGE = Duration.ofSeconds(3 * HostClaim.RENEWAL.toSeconds());

    /** How long after its last renewal a run is the likely cause of a member that is down. */
    private static final Duration MAX_BLAME_AGE = Duration.ofHours(1);

    public record Claim(String host, HostClaim.Rival rival) {}

    public record Work(Kind kind, String host, String description) {
        public enum Kind {
            /** A script, which the host kills at its deadline. */
            COMMAND,
            /** A stop, a start or a reboot, which nothing can cancel. */
            JOB,
            /** The host did not answer. */
            UNKNOWN
        }

        public static Work command(String host) {
            return new Work(Kind.COMMAND, host, "its command is still running on " + host);
        }

        /** Says what the operator can do apart from waiting. */
        public String remedy(String releaseCommand) {
            return kind == Kind.COMMAND
                    ? "the host kills that command at its deadline; resuming that run kills it at once"
                    : "if you are sure that nothing more will happen on " + host + ", release the reservation:\n  "
                            + releaseCommand;
        }
    }

    static List<HostClaim.Member> members(List<Claim> claims) {
        return claims.stream()
                .flatMap(claim -> claim.rival().intent().members().stream())
                .distinct()
                .toList();
    }

    public HostClaim.Owner owner() {
        return claims.getFirst().rival().owner();
    }

    /** Whether the run has got as far as reserving the cluster. */
    public boolean interrupts() {
        return !members(claims).isEmpty();
    }

    /** Whether the run may still act, and has renewed a claim within this time. */
    public boolean isActiveWithin(Duration time) {
        return !displaced && renewedWithin(time).findAny().isPresent();
    }

    /** Whether the run has gone silent, and keeps the cluster reserved because its act may still be in progress. */
    public boolean isAbandoned() {
        return !work.isEmpty() && claims.stream().map(Claim::rival).allMatch(ClaimingRun::isSilent);
    }

    static boolean isSilent(HostClaim.Rival claim) {
        return claim.state() == HostClaim.State.DISCONNECTED || claim.age().compareTo(MAX_LIVE_AGE) >= 0;
    }

    private Stream<HostClaim.Rival> renewedWithin(Duration time) {
        return claims.stream().map(Claim::rival).filter(rival -> rival.age().compareTo(time) < 0);
    }

    /** Whether the cluster's lease is certain to be this run's. */
    public boolean hasLease() {
        return renewedWithin(HostClaim.VALIDITY)
                .anyMatch(rival -> rival.intent().hasLease());
    }

    /** Returns the command that removes the run's claims from the hosts that have answered. */
    public String releaseCommand() {
        return claims.stream().map(claim -> claim.rival().removal()).collect(Collectors.joining("; "));
    }

    /** Whether a denial may be due to a member that another run has taken down. */
    public static boolean mayCause(GuardVerdict.Denied denied) {
        return denied.reason() == GuardVerdict.Reason.PEERS_UNHEALTHY
                || denied.reason() == GuardVerdict.Reason.TOO_FEW_MEMBERS;
    }

    /** Replaces a guard's help, which treats a member that is down as lost, if one of the runs may have left it down. */
    public static GuardVerdict.Denied blame(List<ClaimingRun> runs, GuardVerdict.Denied denied) {
        return runs.stream()
                .filter(run -> mayCause(denied)
                        && run.interrupts()
                        && run.renewedWithin(MAX_BLAME_AGE).findAny().isPresent())
                .findFirst()
                .map(run -> new GuardVerdict.Denied(
                        denied.reason(),
                        denied.why(),
                        "another run went silent while it was interrupting %s: %s\nif that member is still down, resume that run or start the member"
                                .formatted(
                                        members(run.claims).stream()
                                                .map(HostClaim.Member::host)
                                                .distinct()
                                                .collect(Collectors.joining(", ")),
                                        run.owner().name()),
                        denied.seen(),
                        denied.remedy()))
                .orElse(denied);
    }
}
