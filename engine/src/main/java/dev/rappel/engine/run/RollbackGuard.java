package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.plan.AffectedMember;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Checks the service guards before a rollback restarts or stops a cluster member. The clusters stay
 * locked until the host's rollback has ended.
 */
final class RollbackGuard implements AutoCloseable {
    private final List<DisruptionMutex.Held> locks = new ArrayList<>();
    private final SequencedMap<StartedChange, List<AffectedMember>> affected = new LinkedHashMap<>();

    /**
     * Checks all changes before the first is undone, so that a refusal leaves the host as it is.
     */
    void checkAll(List<StartedChange> changes) throws Failure, InterruptedException {
        for (StartedChange change : changes) {
            List<AffectedMember> members = change.membersAffectedByUndo();
            if (!members.isEmpty()) {
                affected.put(change, members);
            }
        }
        if (affected.isEmpty()) {
            return;
        }
        StartedChange first = affected.firstEntry().getKey();
        first.guards()
                .lockClusters(
                        first.place(),
                        affected.values().stream().flatMap(List::stream).toList(),
                        locks);
        for (Map.Entry<StartedChange, List<AffectedMember>> entry : affected.entrySet()) {
            check(entry.getKey(), entry.getValue());
        }
    }

    /** Whether undoing this change interrupts a member. */
    boolean covers(StartedChange change) {
        return affected.containsKey(change);
    }

    /**
     * Checks again right before a change is undone; an earlier step may have stopped the member.
     */
    void check(StartedChange change) throws Failure, InterruptedException {
        check(change, change.membersAffectedByUndo());
    }

    private static void check(StartedChange change, List<AffectedMember> members) throws Failure, InterruptedException {
        PlayGuards guards = change.guards();
        for (AffectedMember member : members) {
            GuardVerdict verdict = guards.canSpare(change.place(), member, members, ServiceMember.Purpose.ROLLBACK);
            if (verdict instanceof GuardVerdict.Denied denied && denied.remedy().isPresent()) {
                try {
                    member.member()
                            .prepare(
                                    guards.host(change.place(), member.host(), member.privileges()),
                                    denied.remedy().get());
                } catch (Failure failure) {
                    if (member.member().handover() == Handover.SWITCHOVER) {
                        throw refusal(change, denied); // a failover in its place could lose writes
                    }
                    // The cluster can spare the member: an election is better than no rollback.
                    guards.context()
                            .emit(new Event.Progress(guards.context().now(), change.place(), failure.getMessage()));
                }
            } else if (verdict instanceof GuardVerdict.Denied denied) {
                throw refusal(change, denied);
            }
        }
    }

    /** Returns the failure for a rollback that a guard has denied. */
    static Failure refusal(StartedChange change, GuardVerdict.Denied denied) {
        return Failure.of(Failure.Kind.STUCK, change.on() + " was left in its current state")
                .why("it cannot be rolled back: " + denied.why())
                .help(denied.help());
    }

    /**
     * Waits for the members that the changes or their rollback have interrupted.
     *
     * @return a failure for each member that ran before the changes and is now stopped
     */
    List<Failure> awaitMembers(List<StartedChange> changes) throws Failure, InterruptedException {
        List<AffectedMember> required = ranBefore(changes);
        // A member found during the rollback comes first, because its guard knows the more recent state.
        List<AffectedMember> members = new ArrayList<>();
        affected.values().forEach(found -> found.forEach(member -> addOnce(members, member)));
        required.forEach(member -> addOnce(members, member));
        List<Failure> failures = new ArrayList<>();
        for (AffectedMember member : members) {
            StartedChange last = changes.getLast();
            if (!last.guards().awaitBack(last.place(), member)
                    && required.stream().anyMatch(member::isSameMember)) {
                failures.add(stillDown(member));
            }
        }
        return failures;
    }

    /** Returns the interrupted members, except those that an earlier change may have started. */
    private static List<AffectedMember> ranBefore(List<StartedChange> changes) {
        List<AffectedMember> members = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            for (AffectedMember member : changes.get(i).interruptedMembers()) {
                if (changes.subList(0, i).stream().noneMatch(earlier -> earlier.mayHaveStarted(member))) {
                    members.add(member);
                }
            }
        }
        return members;
    }

    private static void addOnce(List<AffectedMember> members, AffectedMember member) {
        if (members.stream().noneMatch(member::isSameMember)) {
            members.add(member);
        }
    }

    private static Failure stillDown(AffectedMember member) {
        return Failure.of(Failure.Kind.STUCK, member.service() + " is still down on " + member.host())
                .why("the rollback steps completed, but none of them started the service")
                .help("start " + member.member().unit() + " on " + member.host()
                        + "; if it does not start, check its log");
    }

    @Override
    public void close() {
        locks.forEach(DisruptionMutex.Held::close);
    }
}
