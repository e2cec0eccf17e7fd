package dev.rappel.modules.etcd.job.restore;

import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * The cluster that is restored from a snapshot.
 *
 * @param members in inventory order
 * @param serves whether any member currently has a quorum
 * @param token a new token, or that of the interrupted run being resumed
 * @param requestedBump the revision bump that the operator has chosen
 */
record RestoredCluster(
        SnapshotSummary snapshot,
        List<MemberToRestore> members,
        boolean serves,
        RestoreToken token,
        Optional<Long> requestedBump) {

    RestoredCluster {
        members = List.copyOf(members);
    }

    /**
     * @param replaces whether to replace the data of a serving cluster, even if it was restored
     *     from the same snapshot
     */
    static RestoredCluster of(
            SnapshotSummary snapshot, List<MemberToRestore> members, boolean serves, boolean replaces, Instant now) {
        String all = initialCluster(members);
        RestoreToken token = unfinished(members, serves && !replaces)
                .filter(t -> t.isOf(snapshot.identity(), all))
                .orElseGet(() -> RestoreToken.of(snapshot.identity(), all, now));
        return new RestoredCluster(snapshot, members, serves, token, Optional.empty());
    }

    RestoredCluster withRequestedBump(Optional<Long> bump) {
        return new RestoredCluster(snapshot, members, serves, token, bump);
    }

    /**
     * Returns the token of the latest restore that an earlier run started or finished. A member that has
     * since lost its data must not rejoin that cluster, because it would forget the entries it
     * acknowledged.
     */
    private static Optional<RestoreToken> unfinished(List<MemberToRestore> members, boolean done) {
        return members.stream()
                .flatMap(member -> member.token().stream())
                .reduce((one, other) -> other.isNewerThan(one) ? other : one)
                .filter(latest -> {
                    boolean all = members.stream().allMatch(m -> m.hasDataOf(latest));
                    long started =
                            members.stream().filter(m -> m.wasStarted(latest)).count();
                    return started == 0 || (all && (done || started < members.size()));
                });
    }

    private static String initialCluster(List<MemberToRestore> members) {
        return members.stream().map(MemberToRestore::inCluster).collect(Collectors.joining(","));
    }

    /**
     * Returns a copy that resumes the restore with this token, provided that the token is for the same snapshot and
     * members. Once a restored member has started, the hosts may differ: the cluster may have served since, even if it
     * does not now, and starting over would discard those writes.
     *
     * @param sameSnapshot whether the interrupted run was restoring this snapshot
     */
    RestoredCluster resuming(RestoreToken earlier, boolean sameSnapshot) {
        boolean started = sameSnapshot && members.stream().anyMatch(member -> member.wasStarted(earlier));
        return started || earlier.isOf(snapshot.identity(), initialCluster())
                ? new RestoredCluster(snapshot, members, serves, earlier, requestedBump)
                : this;
    }

    /** Returns the problems that prevent resuming an interrupted restore without losing writes. */
    List<ClusterProblem> resumeProblems() {
        boolean started = members.stream().anyMatch(m -> m.wasStarted(token));
        List<ClusterProblem> found = new ArrayList<>();
        for (MemberToRestore member : members) {
            if (member.token().filter(other -> other.isNewerThan(token)).isPresent()) {
                found.add(
                        new ClusterProblem(
                                member.host(),
                                "its data is from a later restore",
                                "do not resume this run; if the later one is unfinished, resume that: rappel status lists the runs"));
            } else if (started && !member.hasDataOf(token)) {
                found.add(new ClusterProblem(
                        member.host(),
                        "the restored cluster has started, and this member has lost its copy of the data",
                        "if the cluster is serving, replace the member with etcd-replace-member.yml, after which this"
                                + " run needs no resume; otherwise run etcd-restore.yml again"));
            }
        }
        return found;
    }

    String initialCluster() {
        return initialCluster(members);
    }

    /**
     * Returns the revision bump, which must be the same on all hosts. If some host already has restored data, its
     * bump is reused. Otherwise it is the requested one, or follows the clock if all hosts support bumping.
     */
    long bumpRevision() {
        return members.stream()
                .flatMap(member -> member.bumpOf(token).stream())
                .findFirst()
                .or(() -> requestedBump)
                .orElseGet(() -> members.stream().allMatch(MemberToRestore::canBumpRevision)
                        ? RevisionBump.of(snapshot, highestRevision(), token.time())
                        : 0);
    }

    /** The revision at which the restored cluster starts. */
    long firstRevision() {
        return snapshot.revisionAfter(bumpRevision());
    }

    /** The highest revision that clients are known to have seen. */
    long highestRevision() {
        return Math.max(snapshot.revision(), currentRevision().orElse(0));
    }

    /**
     * The highest revision in the members' databases, ignoring databases that were never written
     * to.
     */
    OptionalLong currentRevision() {
        return members.stream()
                .flatMap(member -> member.data().backend().stream())
                .mapToLong(BackendSummary::revision)
                .filter(revision -> revision > 1)
                .max();
    }

    /** Whether an earlier run has begun to replace the members' data, so that the decision to restore is behind. */
    boolean isUnderWay() {
        return members.stream().anyMatch(m -> m.replacingToken().equals(Optional.of(token)));
    }

    /** Whether an earlier run has staged this restore on any host. */
    boolean isStaged() {
        return members.stream().anyMatch(m -> m.isPrepared(token.text()));
    }

    /** Whether all members are restored and running. */
    boolean isDone() {
        return members.stream().allMatch(m -> m.isRestored(token.text()) && m.isRunning());
    }

    /** Whether an earlier run restored the cluster, which is serving but still lacks some members. */
    boolean lacksMembers() {
        return serves && members.stream().anyMatch(m -> m.isRestored(token.text()));
    }

    /** Whether all members use distinct local peer URLs, as on a single machine. */
    private boolean isOnOneMachine() {
        return members.stream().allMatch(MemberToRestore::isOnlyLocal)
                && members.stream().map(MemberToRestore::peerUrls).distinct().count() == members.size();
    }

    /** Returns a problem for each host that has only kept the snapshot's version. */
    List<ClusterProblem> keptVersionProblems() {
        return members.stream()
                .flatMap(
                        member -> member.otherMinor().stream()
                                .map(
                                        installed -> new ClusterProblem(
                                                member.host(),
                                                "etcd %s is installed, but the snapshot is from %s, which is kept on the host"
                                                        .formatted(
                                                                installed,
                                                                snapshot.minor().orElseThrow()),
                                                "to put the kept binaries and options back as well, add -e etcd_restore_binaries=true")))
                .toList();
    }

    List<ClusterProblem> problems() {
        List<ClusterProblem> found = new ArrayList<>();
        members.forEach(member -> member.blocker(snapshot, token).ifPresent(found::add));
        for (MemberToRestore member : members) {
            if (requestedBump.orElse(0L) > 0 && member.blocker().isEmpty() && !member.canBumpRevision()) {
                found.add(new ClusterProblem(
                        member.host(),
                        "its restore tool cannot bump the revision",
                        "omit " + RestorePreflightArguments.BUMP_VARIABLE
                                + ", or install the tools of etcd 3.4.27, 3.5.10 or a later patch release"));
            }

            member.peer().flatMap(PeerUrlChoice.Result::problem).ifPresent(found::add);
            if (found.isEmpty() && !isOnOneMachine() && member.isOnlyLocal()) {
                found.add(new ClusterProblem(
                        member.host(),
                        "the other members cannot reach it at " + member.peerUrls(),
                        "set initial-advertise-peer-urls and listen-peer-urls to a reachable address"));
            }
        }
        long names = members.stream().map(MemberToRestore::name).distinct().count();
        if (found.isEmpty() && names < members.size()) {
            found.add(new ClusterProblem(
                    "the hosts",
                    "several members have the same name",
                    "set a unique `name` for each member in its configuration"));
        }
        return found;
    }
}
