package dev.rappel.engine.plan.observe;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The members that a disruption was found to take down at one moment. */
public final class DisruptedMembers {
    private final Optional<MemberSearch> search;
    private final Map<String, ScriptResult> detections;
    private final List<AffectedMember> guarded;
    private final List<DownMember> down;

    /** @param detections what each guard's script has printed, by service */
    DisruptedMembers(
            Optional<MemberSearch> search,
            Map<String, ScriptResult> detections,
            List<AffectedMember> guarded,
            List<DownMember> down) {
        this.search = search;
        this.detections = Map.copyOf(detections);
        this.guarded = List.copyOf(guarded);
        this.down = List.copyOf(down);
    }

    /** Returns members that are never searched for again, because nothing interrupts them. */
    public static DisruptedMembers of(List<AffectedMember> members) {
        return new DisruptedMembers(Optional.empty(), Map.of(), members, List.of());
    }

    /** The members whose guards must allow the disruption. Some guards include those that are {@link #down}. */
    public List<AffectedMember> guarded() {
        return guarded;
    }

    public List<DownMember> down() {
        return down;
    }

    /** The members that serve, or may. */
    public List<AffectedMember> serving() {
        return guarded.stream()
                .filter(member -> down.stream().noneMatch(other -> other.is(member)))
                .toList();
    }

    public boolean isEmpty() {
        return guarded.isEmpty() && down.isEmpty();
    }

    /** Repeats the search. That takes one round trip if no member is down and none has changed. */
    public DisruptedMembers findAgain(HostAccess host) throws Failure, InterruptedException {
        return search.isPresent() ? search.get().repeat(host, this) : this;
    }

    List<AffectedMember> guardedOf(String service) {
        return guarded.stream()
                .filter(member -> member.service().equals(service))
                .toList();
    }

    /** Whether another query could find nothing more: all members of a service serve, in the same processes. */
    boolean stillHolds(String service, ScriptResult detected) {
        List<AffectedMember> members = guardedOf(service);
        return detected.equals(detections.get(service))
                && !members.isEmpty()
                && members.stream().allMatch(member -> member.member().isQueryable())
                && down.stream().noneMatch(member -> member.service().equals(service));
    }
}
