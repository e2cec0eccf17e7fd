package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds members whose revisions prove that their data differs. Performs no I/O.
 *
 * <p>The revision is the same non-decreasing function of the applied index on every member. So a member has diverged
 * from another if it has a lower revision although it has applied at least the same log entries. etcd does not read
 * the two numbers atomically, so a revision is never paired with an index of the same status: it includes all that was
 * applied at the previous reading, and nothing that was uncommitted at the next one.
 *
 * @param readings each member's consecutive statuses
 */
record RevisionReadings(SequencedMap<MemberReport.Answered, List<MemberStatus>> readings) {
    /** The number of readings that must show a difference. */
    static final int CONFIRMATIONS = 3;

    /** Whether these statuses leave nothing to examine, as those of an idle, healthy cluster do. */
    static boolean coincide(List<MemberStatus> statuses) {
        return statuses.stream()
                        .map(status -> List.of(status.raftApplied(), status.revision()))
                        .distinct()
                        .count()
                <= 1;
    }

    /** Divides the members so that each is proven to differ from all members of the other groups. */
    List<DataComparison.Group> groups() {
        List<List<MemberReport.Answered>> groups = new ArrayList<>();
        for (MemberReport.Answered member : readings.keySet()) {
            List<List<MemberReport.Answered>> alike = groups.stream()
                    .filter(group -> !group.stream().allMatch(other -> differ(member, other)))
                    .toList();
            groups.removeAll(alike);
            groups.add(Stream.concat(alike.stream().flatMap(List::stream), Stream.of(member))
                    .toList());
        }
        return groups.stream()
                .map(group -> new DataComparison.Group(
                        group, statuses(group.getFirst()).getLast().revision(), OptionalInt.empty()))
                .toList();
    }

    private boolean differ(MemberReport.Answered a, MemberReport.Answered b) {
        return lacksWrites(statuses(a), statuses(b)) || lacksWrites(statuses(b), statuses(a));
    }

    private List<MemberStatus> statuses(MemberReport.Answered member) {
        return Objects.requireNonNull(readings.get(member));
    }

    private static boolean lacksWrites(List<MemberStatus> member, List<MemberStatus> other) {
        return IntStream.range(1, other.size())
                        .filter(i -> wasBelow(
                                member,
                                other.get(i - 1).revision(),
                                other.get(i).raftIndex()))
                        .count()
                >= CONFIRMATIONS;
    }

    /** Whether the member had not reached the revision after it had applied the index. */
    private static boolean wasBelow(List<MemberStatus> member, long revision, long index) {
        return IntStream.range(1, member.size())
                .anyMatch(i -> member.get(i - 1).raftApplied() >= index
                        && member.get(i).revision() < revision);
    }
}
