package dev.rappel.modules.patroni.guard;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.patroni.cluster.ClusterMember;
import dev.rappel.modules.patroni.cluster.ClusterView;
import dev.rappel.modules.patroni.cluster.ManualSynchronousStandbys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a cluster can spare a member. Performs no I/O.
 *
 * <p>Nothing is interrupted while the cluster is paused or has an action scheduled. A replica can be spared if enough
 * others stream, have caught up and may be promoted. The primary cannot: it must switch over first, and only if it can
 * then be spared as a replica.
 */
record SpareRules(ClusterView view, Circumstances circumstances) {
    static final String OVERRIDE = "to accept an outage, set `allow_outage: true` on the play";
    static final Act SWITCHOVER = Act.quiet(Act.Kind.CHANGE, "primary", "switch over to a replica");
    private static final NoteKind NO_PRIMARY = new NoteKind("patroni-without-primary");
    private static final NoteKind ONLY_MEMBER = new NoteKind("patroni-only-member");
    private static final NoteKind NOT_STREAMING = new NoteKind("patroni-replica-not-streaming");
    private static final NoteKind IN_PLACE = new NoteKind("patroni-restart-in-place");
    private static final NoteKind NO_SPARE_REPLICA = new NoteKind("patroni-no-spare-replica");

    private static final String REPAIR_HELP = "fix the replicas first; the patroni-health playbook shows their state";
    private static final String MANUAL_STANDBYS_HELP =
            "add another standby to synchronous_standby_names, or let Patroni manage it with synchronous_mode";

    /**
     * What the rules need to know besides the cluster's state.
     *
     * @param stopped the other members that will be down at the same time
     * @param started the number of members that are down now, but will have been started
     * @param wasDown whether the cluster already had no primary after it was given time to elect one
     * @param inPlace whether a primary restarts without giving up the leader key
     * @param lowLimits the replicas that have yet to restart for a raised limit, and cannot follow a primary that has
     * @param joining whether a member that the cluster does not list yet is running or about to start
     */
    record Circumstances(
            int minReplicas,
            Set<String> stopped,
            int started,
            boolean wasDown,
            boolean inPlace,
            Set<String> lowLimits,
            boolean joining) {}

    GuardVerdict verdict() {
        if (view.leader().isEmpty()) {
            return view.isDown() && circumstances.wasDown()
                    ? allow(NO_PRIMARY, "the cluster has no running primary, so " + view.self() + " is not guarded")
                    : deny(GuardVerdict.Reason.PEERS_UNHEALTHY, "no member is confirmed as the primary", REPAIR_HELP);
        }
        if (view.others().isEmpty() && circumstances.stopped().isEmpty() && !circumstances.joining()) {
            return allow(
                    ONLY_MEMBER, view.self() + " is the only member: the database is unavailable while it is down");
        }
        return pendingAction().or(this::dependentReplica).orElseGet(() -> view.leads() ? primary() : replica());
    }

    private Optional<GuardVerdict> pendingAction() {
        if (view.paused()) {
            return precondition(
                    "the cluster is paused, so Patroni would neither fail over nor start PostgreSQL",
                    "resume the cluster first");
        }
        if (view.switchoverScheduled()) {
            return precondition("a switchover is scheduled", "wait for it, or flush it");
        }
        return view.members().stream()
                .filter(ClusterMember::hasScheduledRestart)
                .findFirst()
                .flatMap(member ->
                        precondition("a restart of " + member.name() + " is scheduled", "wait for it, or flush it"));
    }

    private Optional<GuardVerdict> dependentReplica() {
        return view.others().stream()
                .filter(other -> other.source().equals(Optional.of(view.self())) && view.streams(other))
                .findFirst()
                .flatMap(other -> precondition(
                        other.name() + " replicates from it",
                        "remove the replicatefrom tag of " + other.name() + " and reload it"));
    }

    private GuardVerdict replica() {
        if (!view.own().isRunning() || !view.streams(view.own())) {
            return allow(NOT_STREAMING, view.self() + " is not streaming, so the cluster does not depend on it");
        }
        if (ManualSynchronousStandbys.of(view).listed().contains(view.self()) && !commitsWithout(view.own())) {
            return tooFew("commits would block: " + manualShortage(), MANUAL_STANDBYS_HELP);
        }
        return shortage(0).orElseGet(this::allowWithoutShortage);
    }

    private GuardVerdict primary() {
        if (circumstances.inPlace()) {
            return circumstances.lowLimits().isEmpty()
                    ? allow(
                            IN_PLACE,
                            view.self()
                                    + " restarts without a switchover, as a lowered limit requires: writes fail until it is back")
                    : deny(
                            GuardVerdict.Reason.PRECONDITION,
                            "replicas with a lower limit could not follow it: "
                                    + String.join(", ", circumstances.lowLimits()),
                            "include all members in the play");
        }
        Optional<GuardVerdict> shortage = shortage(1);
        if (shortage.isPresent()) {
            return shortage.get();
        }
        if (following().filter(ClusterMember::mayBePromoted).noneMatch(this::commitsWithout)
                && ManualSynchronousStandbys.of(view).required() > 0) {
            return tooFew("commits would block after a switchover: " + manualShortage(), MANUAL_STANDBYS_HELP);
        }
        if (candidates().isEmpty() && circumstances.started() == 0) {
            return deny(
                    GuardVerdict.Reason.PEERS_UNHEALTHY,
                    view.synchronousCount() > 0 ? "no synchronous standby can take over" : "no replica can take over",
                    REPAIR_HELP);
        }
        return new GuardVerdict.Denied(
                GuardVerdict.Reason.LEADER,
                view.self() + " is the primary",
                "the switchover did not succeed: see Patroni's log on that host",
                seen(),
                Optional.of(SWITCHOVER));
    }

    /** Returns the replicas that the primary may switch over to. */
    List<ClusterMember> candidates() {
        return following()
                .filter(ClusterMember::mayBePromoted)
                .filter(this::commitsWithout)
                .filter(replica -> view.synchronousCount() == 0 || view.isSynchronous(replica))
                .filter(replica -> circumstances.lowLimits().isEmpty()
                        || circumstances.lowLimits().contains(replica.name()))
                .toList();
    }

    /**
     * Returns the denial if too few replicas would remain.
     *
     * @param promoted the number of replicas that a switchover will use up
     */
    private Optional<GuardVerdict> shortage(int promoted) {
        long promotable = remaining(ClusterMember::mayBePromoted);
        if (promotable < circumstances.minReplicas() + promoted) {
            return Optional.of(tooFew(
                    "replicas that could take over: " + promotable + " of the "
                            + (circumstances.minReplicas() + promoted) + " needed",
                    view.members().size() == 2 && circumstances.minReplicas() > 0
                            ? "to run without a replica meanwhile, set patroni_min_replicas=0"
                            : REPAIR_HELP));
        }
        long synchronous = remaining(ClusterMember::mayBeSynchronous) - promoted;
        boolean waived = circumstances.minReplicas() == 0 && !(view.config().isStrict() && synchronous < 1);
        if (synchronous < view.synchronousCount() && view.synchronousCount() > 0 && !waived) {
            return Optional.of(tooFew(
                    "replicas that could be synchronous: " + Math.max(0, synchronous) + " of the "
                            + view.synchronousCount() + " needed",
                    view.config().isStrict()
                            ? "add a replica without nosync, or turn synchronous_mode_strict off"
                            : "to commit with fewer synchronous standbys meanwhile, set patroni_min_replicas=0"));
        }
        return Optional.empty();
    }

    /** Whether enough {@link ManualSynchronousStandbys} are left once this replica has stopped or has been promoted. */
    private boolean commitsWithout(ClusterMember replica) {
        Set<String> unavailable = new HashSet<>(circumstances.stopped());
        unavailable.add(replica.name());
        view.members().stream()
                .filter(member -> !view.isCaughtUp(member))
                .forEach(member -> unavailable.add(member.name()));
        ManualSynchronousStandbys manual = ManualSynchronousStandbys.of(view);
        return manual.remainingWithout(unavailable) + circumstances.started() >= manual.required();
    }

    private String manualShortage() {
        ManualSynchronousStandbys manual = ManualSynchronousStandbys.of(view);
        return "the primary's synchronous_standby_names waits for " + manual.required() + " of "
                + String.join(", ", manual.listed().stream().sorted().toList());
    }

    private long remaining(Predicate<ClusterMember> eligible) {
        return following().filter(eligible).count() + circumstances.started();
    }

    /** The other replicas that stream directly from the leader, have caught up, and stay up. */
    private Stream<ClusterMember> following() {
        return view.others().stream()
                .filter(other -> !circumstances.stopped().contains(other.name()))
                .filter(other -> view.syncState(other).isPresent() && view.isCaughtUp(other));
    }

    private GuardVerdict tooFew(String shortage, String help) {
        List<String> reasons = new ArrayList<>(List.of(shortage));
        for (ClusterMember other : view.others()) {
            if (!other.isLeader() && !circumstances.stopped().contains(other.name())) {
                view.replicationProblem(other)
                        .or(() -> Optional.of(other.name() + " may not be promoted")
                                .filter(_ -> !other.mayBePromoted()))
                        .ifPresent(reasons::add);
            }
        }
        if (circumstances.stopped().isEmpty()) {
            return deny(GuardVerdict.Reason.PEERS_UNHEALTHY, String.join("; ", reasons), help);
        }
        reasons.add("left stopped by this playbook: "
                + String.join(", ", circumstances.stopped().stream().sorted().toList()));
        return deny(
                GuardVerdict.Reason.TOO_FEW_MEMBERS,
                String.join("; ", reasons),
                "start each member again in the play that stops it");
    }

    private GuardVerdict allowWithoutShortage() {
        return remaining(ClusterMember::mayBePromoted) == 0
                ? allow(NO_SPARE_REPLICA, "no replica can take over while " + view.self() + " is down")
                : new GuardVerdict.Allowed(seen());
    }

    private GuardVerdict allow(NoteKind kind, String text) {
        return new GuardVerdict.Allowed(seen(), true, Notices.of(kind.of(text)));
    }

    private Optional<GuardVerdict> precondition(String why, String help) {
        return Optional.of(deny(GuardVerdict.Reason.PRECONDITION, why, help));
    }

    private GuardVerdict deny(GuardVerdict.Reason reason, String why, String help) {
        return new GuardVerdict.Denied(
                reason, "Patroni cannot spare " + view.self() + ": " + why, help + "; " + OVERRIDE, seen());
    }

    private Value.MapValue seen() {
        return new ResultBuilder()
                .put("leader", view.leader().map(ClusterMember::name).orElse(""))
                .put("caught_up_peers", following().map(ClusterMember::name).toList())
                .put("synchronous_count", view.synchronousCount())
                .fields();
    }
}
