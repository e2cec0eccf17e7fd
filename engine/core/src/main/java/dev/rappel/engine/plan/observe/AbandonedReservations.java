package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports the reservations whose runs are gone, in plans that interrupt a cluster or use its modules. That takes one
 * request to each host, unless one of them has the claim of a silent run.
 */
public final class AbandonedReservations {
    private static final NoteKind ABANDONED = new NoteKind("abandoned-reservation");

    private final CallResolver calls;
    private final Hosts hosts;
    private final Parallel parallel;
    private final Set<String> surveyed = new HashSet<>();
    private final Set<AffectedMember.ClusterKey> examined = new HashSet<>();

    public AbandonedReservations(CallResolver calls, Hosts hosts, Parallel parallel) {
        this.calls = calls;
        this.hosts = hosts;
        this.parallel = parallel;
    }

    /** Adds each note to the first play that it concerns. */
    public List<PlayPlan> addNotes(List<Play> plays, List<PlayPlan> plans) throws InterruptedException {
        if (isIdle(plans)) {
            return plans;
        }
        List<PlayPlan> noted = new ArrayList<>();
        for (PlayPlan plan : plans) {
            noted.add(plan.withAdded(Notices.of(notes(plays.get(plan.number()), plan))));
        }
        return noted;
    }

    /** Whether a playbook that could change hosts has nothing to do, unlike a health check. */
    private static boolean isIdle(List<PlayPlan> plans) {
        List<TaskPlan> tasks =
                plans.stream().flatMap(plan -> plan.tasks().stream()).toList();
        return !tasks.stream().allMatch(TaskPlan::readOnly)
                && tasks.stream()
                        .flatMap(TaskPlan::outcomes)
                        .noneMatch(outcome -> outcome.mayChange() || outcome instanceof PlannedOutcome.Blocked);
    }

    private List<Note> notes(Play play, PlayPlan plan) throws InterruptedException {
        MemberFinder finder = new MemberFinder(calls, play, new LearnedValues());
        Stream<String> concerned = usesGuardedService(finder)
                ? plan.hosts().stream()
                : plan.clusters().stream().flatMap(cluster -> cluster.hosts().stream());
        List<String> names =
                concerned.filter(calls::mayRunOn).filter(surveyed::add).toList();
        List<Note> notes = new ArrayList<>();
        for (Map.Entry<String, HostClaim.Listing> host :
                ClaimSurvey.take(hosts, parallel, names, RunAs.LOGIN).listings().entrySet()) {
            if (host.getValue().claims().stream().anyMatch(this::needsExamination)) {
                notes.addAll(examine(finder, host.getKey()));
            }
        }
        return notes;
    }

    /** The modules of a service are named after it. */
    private static boolean usesGuardedService(MemberFinder finder) {
        return finder.services().stream()
                .anyMatch(service -> finder.play().tasks().stream()
                        .anyMatch(task -> task.module().name().startsWith(service + ".")));
    }

    private boolean needsExamination(HostClaim.Rival claim) {
        return ClaimingRun.isSilent(claim)
                && !claim.intent().members().isEmpty()
                && !examined.contains(new AffectedMember.ClusterKey(
                        claim.cluster().service(), claim.cluster().id()));
    }

    private List<Note> examine(MemberFinder finder, String name) throws InterruptedException {
        Play play = finder.play();
        RunAs user = calls.elevatedPrivileges(play, play.names().host(name).orElseThrow());
        List<Note> notes = new ArrayList<>();
        try {
            HostAccess host = HostAccessWithPeers.alone(hosts.to(name, user), hosts, user);
            for (AffectedMember member : finder.allOn(host, user, _ -> true)) {
                if (examined.add(member.cluster())) {
                    ServiceCluster cluster = member.member().cluster(host).orElse(ServiceCluster.UNSHARED);
                    new ReservationOutlook(hosts, parallel)
                            .runs(finder, member, cluster).stream()
                                    .filter(run -> run.isAbandoned() && !takesOver(finder, run))
                                    .forEach(run -> notes.add(ABANDONED.of(describe(member.claimed(), run))));
                }
            }
        } catch (Failure unknown) {
            // The run names the holder if it has to wait.
        }
        return notes;
    }

    /** A run takes over from the run that it continues, but only on hosts that answer. */
    private static boolean takesOver(MemberFinder finder, ClaimingRun run) {
        return finder.continues(run.owner())
                && run.work().stream().noneMatch(work -> work.kind() == ClaimingRun.Work.Kind.UNKNOWN);
    }

    private static String describe(HostClaim.Cluster cluster, ClaimingRun run) {
        ClaimingRun.Work work = run.work().getFirst();
        return "%s is reserved by %s, which has gone silent: %s. Until that ends, no other member can be interrupted; %s"
                .formatted(
                        cluster.describe(), run.owner().name(), work.description(), work.remedy(run.releaseCommand()));
    }
}
