package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.command.DataChanges;
import dev.rappel.engine.command.ResetFinder;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.MemberData;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.text.Failure;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reviews an Ansible play that takes several members of a cluster down together, which the guard turns into a roll.
 * A play that only restarts them loses nothing by that. A play that stops the members gets a note, and one that resets their data is
 * blocked: the first member would lose its data and could not join the others, which still run.
 */
final class RolledOutageCheck {
    private static final NoteKind RUNS_AS_ROLL = new NoteKind("stop-runs-as-roll");

    private final CallResolver calls;
    private final MemberFinder finder;
    private final DisruptionPlanner.Access access;
    private final Function<String, List<PlannedStep>> steps;
    private final Function<String, List<PlannedStep>> earlierPlays;
    private final SequencedSet<Note> notes = new LinkedHashSet<>();
    private final Map<Place, PlannedOutcome> blocks = new HashMap<>();

    /**
     * @param steps returns the steps of the play that change a host
     * @param earlierPlays returns the steps of earlier plays that no service on a host has picked up yet
     */
    RolledOutageCheck(
            CallResolver calls,
            MemberFinder finder,
            DisruptionPlanner.Access access,
            Function<String, List<PlannedStep>> steps,
            Function<String, List<PlannedStep>> earlierPlays) {
        this.calls = calls;
        this.finder = finder;
        this.access = access;
        this.steps = steps;
        this.earlierPlays = earlierPlays;
    }

    /** Adds the downtimes of one batch. */
    void add(List<Downtime> batch) throws Failure, InterruptedException {
        Map<AffectedMember.ClusterKey, List<Downtime>> byCluster = batch.stream()
                .filter(downtime ->
                        downtime.member().isPresent() && downtime.begin().isAnsible())
                .collect(Collectors.groupingBy(
                        downtime -> downtime.member().orElseThrow().cluster(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        for (var cluster : byCluster.entrySet()) {
            List<Downtime> rolled = Downtime.simultaneous(cluster.getValue());
            int blocked = blocks.size();
            for (Downtime downtime : rolled) {
                review(downtime, cluster.getValue());
            }
            if (blocks.size() == blocked && rolled.stream().anyMatch(this::stopsForWork)) {
                notes.add(
                        RUNS_AS_ROLL.of(
                                "the play stops several " + cluster.getKey().service()
                                        + " members together, but runs as a roll: each is stopped, worked on and started while the others keep serving; to stop them together, set `allow_outage: true` on the play"));
            }
        }
    }

    /** Whether the member is stopped for more than to leave it down. A stop on a branch that may not be taken does not count. */
    private boolean stopsForWork(Downtime downtime) {
        PlannedStep stop = downtime.begin();
        return downtime.kind() == Downtime.Kind.STOP
                && stop.onPath()
                && !stop.evaluation().isUndecided()
                && (downtime.end() != Downtime.OPEN
                        || steps.apply(stop.on()).getLast().number() > stop.number());
    }

    private void review(Downtime downtime, List<Downtime> cluster) throws Failure, InterruptedException {
        AffectedMember member = downtime.member().orElseThrow();
        List<PlannedStep> own = ownWork(downtime, cluster);
        List<PlannedStep> work = Stream.concat(earlierPlays.apply(member.host()).stream(), own.stream())
                .map(step -> step.ignoringConditions(calls))
                .toList();
        Optional<MemberData> data = describeData(member);
        if (data.isEmpty()) {
            return;
        }
        List<DataChanges> changes = work.stream()
                .map(step -> step.dataChanges(data.get().variables()))
                .toList();
        List<String> configured = changes.stream()
                .flatMap(change -> change.writtenLines().stream())
                .toList();
        for (int i = 0; i < work.size(); i++) {
            PlannedStep step = work.get(i);
            boolean whileDown = i >= work.size() - own.size()
                    && step.number() >= downtime.begin().number();
            Optional<MemberData.Reset> reset = new ResetFinder(data.get()).find(changes.get(i), whileDown, configured);
            if (reset.isPresent()) {
                blocks.put(downtime.begin().place(), blocked(downtime, step, reset.get()));
                return;
            }
        }
    }

    /** Returns the play's steps between the member's previous start and the end of this downtime. */
    private List<PlannedStep> ownWork(Downtime downtime, List<Downtime> cluster) {
        String host = downtime.begin().on();
        int previous = cluster.stream()
                .filter(other -> other.begin().on().equals(host)
                        && other.end() < downtime.begin().number())
                .mapToInt(Downtime::end)
                .max()
                .orElse(-1);
        return steps.apply(host).stream()
                .filter(step -> previous < step.number() && step.number() <= downtime.end())
                .toList();
    }

    private Optional<MemberData> describeData(AffectedMember member) throws Failure, InterruptedException {
        Optional<ServiceGuard> guard = finder.guardOf(member);
        return guard.isEmpty()
                ? Optional.empty()
                : guard.get()
                        .describeData(
                                access.to(member.host(), member.privileges()),
                                member.member().unit());
    }

    private static PlannedOutcome.Blocked blocked(Downtime downtime, PlannedStep work, MemberData.Reset reset) {
        String action = switch (reset) {
            case RESTORE -> "restores a snapshot";
            case NEW_CLUSTER -> "forces a new cluster";
            case DELETION -> "deletes the member's data";
        };
        return new PlannedOutcome.Blocked(
                downtime.begin().title(),
                "the task \"%s\" (%s) %s, but the guard takes %s down one member at a time, so the old cluster would keep running"
                        .formatted(
                                work.title(),
                                work.task().span().at(),
                                action,
                                downtime.member().orElseThrow().service()),
                "to take the members down together, set `allow_outage: true` on this play"
                        + (reset == MemberData.Reset.DELETION
                                ? "; if one member at a time is intended, set `serial: 1`"
                                : ""));
    }

    Notices notices() {
        return Notices.of(notes);
    }

    Map<Place, PlannedOutcome> blocks() {
        return Map.copyOf(blocks);
    }
}
