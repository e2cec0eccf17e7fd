package dev.rappel.modules.guards;

import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster as a probe has printed it.
 *
 * @param declaredSize the number of members that there should be; 0 if the probe has not said
 * @param addresses those of members that the probe could not name
 */
record MemberList(
        String cluster,
        String self,
        Value.MapValue out,
        List<ListedMember> members,
        int declaredSize,
        List<String> addresses,
        Remarks remarks) {

    /**
     * What the probe says about interrupting this member.
     *
     * @param outages the parts of the service that are unavailable meanwhile
     */
    record Remarks(List<String> notes, List<String> outages) {}

    int size() {
        return Math.max(declaredSize, members.size());
    }

    boolean isComplete() {
        return members.stream().filter(ListedMember::answers).count() == size();
    }

    /** Returns what may identify the members' hosts in the inventory. */
    Set<String> hostNames() {
        return Stream.concat(
                        addresses.stream(),
                        members.stream()
                                .flatMap(member -> Stream.concat(Stream.of(member.name()), member.address().stream())))
                .collect(Collectors.toSet());
    }

    /** Adds what another member says about itself, unless it has answered already. */
    MemberList with(ListedMember peer) {
        SequencedMap<String, ListedMember> byName = new LinkedHashMap<>();
        members.forEach(member -> byName.put(member.name(), member));
        byName.merge(peer.name(), peer, (listed, own) -> listed.answers() ? listed : own);
        return new MemberList(cluster, self, out, List.copyOf(byName.values()), declaredSize, addresses, remarks);
    }

    /** Returns the list with another {@code self}, which is added as not answering unless it is listed. */
    MemberList seenFrom(String member) {
        List<ListedMember> all = members.stream()
                        .anyMatch(listed -> listed.name().equals(member))
                ? members
                : with(new ListedMember(member, new LinkedHashMap<>(), false)).members();
        return new MemberList(cluster, member, out, all, declaredSize, addresses, remarks);
    }

    /** Adds a member that does not answer for each one that is missing from the declared size. */
    MemberList withAbsent() {
        List<ListedMember> all = new ArrayList<>(members);
        for (int i = members.size(); i < declaredSize; i++) {
            all.add(new ListedMember(GuardReport.Member.UNNAMED, new LinkedHashMap<>(), false));
        }
        return new MemberList(cluster, self, out, all, declaredSize, addresses, remarks);
    }
}
