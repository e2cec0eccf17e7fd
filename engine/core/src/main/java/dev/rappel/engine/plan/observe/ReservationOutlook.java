package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ClusterLease;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Predicts, without changing anything, whether a run will be able to reserve a cluster. */
public record ReservationOutlook(Hosts hosts, Parallel parallel) {
    private static final NoteKind NOT_RESERVED = new NoteKind("not-reserved");
    private static final NoteKind OTHER_RUN = new NoteKind("other-run-interrupts");

    /** By default, a run that is paused for longer loses its hosts' locks. */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(2);

    /**
     * Returns a note if other runs cannot be excluded.
     *
     * @param known hosts on which members of the cluster have been found
     */
    public Optional<Note> note(MemberFinder finder, AffectedMember member, HostAccess host, List<String> known)
            throws Failure, InterruptedException {
        Optional<ServiceCluster> cluster = member.member().cluster(host);
        if (cluster.isEmpty()) {
            return Optional.of(notExcluded("its members are unknown"));
        }
        if (MemberHosts.find(hosts, finder, member, cluster.get(), known).isMajority(_ -> true)) {
            return Optional.empty();
        }
        String needs = "the hosts of %d of its %d members in the inventory and reachable"
                .formatted(cluster.get().majority(), cluster.get().size());
        return Optional.of(
                cluster.get().lease().filter(ClusterLease::isAvailable).isPresent()
                        ? NOT_RESERVED.of(
                                "only a lease reserves the cluster, which a run without a login cannot see and which expires"
                                        + " during a reboot: a full reservation needs " + needs)
                        : notExcluded("that needs " + needs));
    }

    private static Note notExcluded(String why) {
        return NOT_RESERVED.of(
                "the cluster cannot be reserved, so another run could interrupt a second member: " + why);
    }

    /**
     * Turns a denial into a note if it may be due to a member that another run is interrupting right now. This run then
     * waits for that one, and checks the guard again.
     */
    public GuardVerdict review(MemberFinder finder, GuardVerdict verdict, AffectedMember member, HostAccess host)
            throws InterruptedException {
        if (!(verdict instanceof GuardVerdict.Denied denied) || !ClaimingRun.mayCause(denied)) {
            return verdict;
        }
        try {
            ServiceCluster cluster = member.member().cluster(host).orElse(ServiceCluster.UNSHARED);
            List<ClaimingRun> all = runs(finder, member, cluster);
            List<ClaimingRun> others =
                    all.stream().filter(run -> !finder.continues(run.owner())).toList();
            Optional<ClaimingRun> holder = others.stream()
                    .filter(run -> run.isActiveWithin(ClaimingRun.MAX_LIVE_AGE)
                            || !run.work().isEmpty())
                    .findFirst();
            if (holder.isPresent() || (all.stream().noneMatch(ClaimingRun::hasLease) && isRenewed(cluster.lease()))) {
                String text = (holder.filter(ClaimingRun::isAbandoned).isPresent()
                                ? "another run has left an interruption unfinished"
                                : "another run is interrupting a member now")
                        + holder.map(run -> " (" + run.owner().name() + ")").orElse("")
                        + "; this run waits for it, and then checks the guard again";
                return new GuardVerdict.Allowed(denied.seen(), true, Notices.of(OTHER_RUN.of(text)));
            }
            return ClaimingRun.blame(others, denied);
        } catch (Failure unknown) {
            return denied;
        }
    }

    /** Returns the runs that have claimed a member's cluster. */
    List<ClaimingRun> runs(MemberFinder finder, AffectedMember member, ServiceCluster cluster)
            throws InterruptedException {
        List<String> names =
                MemberHosts.find(hosts, finder, member, cluster, List.of()).names();
        return ClaimSurvey.take(hosts, parallel, names, member).runs(member.claimed());
    }

    /**
     * Returns the help for a blocked task. In a play that queries a service, its own help may treat a member that is
     * down as lost, which does not apply while another run has it down.
     *
     * @param origin the first of the runs that this one continues
     */
    public String helpFor(Play play, String host, String origin, String help) throws InterruptedException {
        boolean queriesService = play.tasks().stream()
                .anyMatch(task -> ServiceClient.isIn(task.module().schema().record()));
        List<String> on = queriesService ? List.of(host) : List.of();
        return ClaimSurvey.take(hosts, parallel, on, RunAs.LOGIN).listings().values().stream()
                .flatMap(listing -> listing.claims().stream())
                .filter(claim -> !claim.owner().belongsTo(origin)
                        && !claim.intent().members().isEmpty())
                .filter(claim -> claim.running()
                        || (claim.state() == HostClaim.State.CONNECTED
                                && claim.age().compareTo(MAX_PAUSE) < 0))
                .map(claim -> "another run is interrupting %s on %s (%s); try again when it has finished"
                        .formatted(
                                claim.cluster().service(),
                                claim.intent().members().getFirst().host(),
                                claim.owner().name()))
                .findFirst()
                .orElse(help);
    }

    /** Whether a run is renewing the lease. */
    public static boolean isRenewed(Optional<ClusterLease> lease) throws InterruptedException {
        try {
            return lease.isPresent()
                    && lease.get().remaining().compareTo(HostClaim.EXPIRY.minus(ClaimingRun.MAX_LIVE_AGE)) > 0;
        } catch (Failure unknown) {
            return false;
        }
    }
}
