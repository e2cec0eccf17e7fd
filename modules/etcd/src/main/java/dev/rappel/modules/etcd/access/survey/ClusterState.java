package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The observed state of all members of a cluster, in inventory order.
 *
 * @param controls those of the members that have answered, by host
 */
public record ClusterState(List<MemberReport> reports, Map<String, MemberControls> controls) {
    public ClusterState {
        reports = List.copyOf(reports);
        controls = Map.copyOf(controls);
    }

    public Optional<MemberControls> controlsOn(String host) {
        return Optional.ofNullable(controls.get(host));
    }

    /** Returns a hint that tells the operator how to read the member's log. */
    public String seeLog(MemberReport member) {
        return "see its log"
                + controlsOn(member.host()).map(known -> ": " + known.log()).orElse("");
    }

    public List<MemberReport.Answered> answered() {
        return reports.stream()
                .filter(MemberReport.Answered.class::isInstance)
                .map(MemberReport.Answered.class::cast)
                .toList();
    }

    public List<MemberReport.Unresponsive> unresponsive() {
        return reports.stream()
                .filter(MemberReport.Unresponsive.class::isInstance)
                .map(MemberReport.Unresponsive.class::cast)
                .toList();
    }

    /** Whether all responding members belong to the same cluster. */
    public boolean isOneCluster() {
        return answered().stream().map(a -> a.status().cluster()).distinct().count() <= 1;
    }

    /** Returns the most recent member list that any member reported; empty if none did. */
    public List<ListedMember> listed() {
        return answered().stream()
                .filter(a -> !a.members().isEmpty())
                .max((a, b) -> Long.compare(a.status().raftApplied(), b.status().raftApplied()))
                .map(MemberReport.Answered::members)
                .orElse(List.of());
    }

    /** Whether every member that a quorum of this cluster lists is among those that have answered. */
    public boolean hasAllMembersOf(long cluster) {
        ClusterState own = new ClusterState(
                answered().stream()
                        .filter(member -> member.status().cluster() == cluster)
                        .map(MemberReport.class::cast)
                        .toList(),
                controls);
        // Only a linearizable read yields a list.
        return !own.listed().isEmpty()
                && own.listed().stream()
                        .allMatch(member -> own.byId(member.id()).isPresent());
    }

    /** Returns a member's peer URLs; none if it is not listed. */
    public List<String> peerUrls(long id) {
        return listed().stream()
                .filter(member -> member.id() == id)
                .flatMap(member -> member.peerUrls().stream())
                .toList();
    }

    /** Whether a member's peer URLs have the address of another member that has answered. */
    public boolean sharesMachine(ListedMember member) {
        return answered().stream().anyMatch(other -> other.status().id() != member.id() && isBeside(member, other));
    }

    /** Returns the client URLs at which a host may reach a member. Those on localhost count only on its own machine. */
    List<String> clientUrlsFrom(String host, ListedMember member) {
        boolean sameMachine = on(host).filter(own -> isBeside(member, own)).isPresent();
        return member.clientUrls().stream()
                .filter(url -> url.startsWith("http") && (sameMachine || !Endpoint.isLocalUrl(url)))
                .toList();
    }

    public boolean isBeside(ListedMember member, MemberReport.Answered other) {
        return !Collections.disjoint(
                addresses(member.peerUrls()), addresses(peerUrls(other.status().id())));
    }

    private static List<String> addresses(List<String> urls) {
        return urls.stream()
                .map(url -> Endpoint.isLocalUrl(url) ? "localhost" : url.replaceAll("^.*//|:\\d+/?$", ""))
                .toList();
    }

    /** Returns the voting members. */
    public List<ListedMember> voters() {
        return listed().stream().filter(l -> !l.learner()).toList();
    }

    public Optional<MemberReport.Answered> on(String host) {
        return answered().stream().filter(a -> a.host().equals(host)).findFirst();
    }

    public Optional<MemberReport.Answered> byId(long id) {
        return answered().stream().filter(a -> a.status().id() == id).findFirst();
    }

    /** Returns the host of a member; empty if it has none among those that are changed with the given one. */
    public static Optional<HostAccess> hostOf(MemberReport member, HostAccess peer) {
        return peer.partitionHosts().stream()
                .filter(each -> each.name().equals(member.host()))
                .findFirst();
    }

    /** Filters the given hosts to those that run a healthy voting member. */
    public List<HostAccess> voters(List<HostAccess> hosts) {
        return hosts.stream()
                .filter(h -> on(h.name())
                        .filter(a -> a.isHealthy() && !a.status().learner())
                        .isPresent())
                .toList();
    }

    /**
     * Returns the host to send cluster-wide requests to. This is the given host if it runs a healthy voter, and
     * otherwise the first host that runs one.
     */
    public HostAccess voterHost(HostAccess host) {
        List<HostAccess> voters = voters(host.partitionHosts());
        return voters.stream()
                .filter(v -> v.name().equals(host.name()))
                .findFirst()
                .or(() -> voters.stream().findFirst())
                .orElse(host);
    }

    /** Whether a majority of the voters is healthy. */
    public boolean hasQuorum() {
        return healthyVoters().size() >= quorum();
    }

    /** Returns the number of voters that form a majority. */
    public int quorum() {
        return Majority.of(voters().size());
    }

    /** Returns the voters that have a leader and serve reads. */
    public List<MemberReport.Answered> healthyVoters() {
        return voters().stream()
                .flatMap(voter -> byId(voter.id()).stream())
                .filter(MemberReport.Answered::isHealthy)
                .toList();
    }

    /** Whether a CORRUPT alarm names this member, or names none because etcd cannot tell which one is corrupt. */
    public boolean mayBeCorrupt(long id) {
        return alarms().stream().anyMatch(alarm -> alarm.isCorrupt() && (alarm.member() == id || alarm.member() == 0));
    }

    /** Returns the distinct alarms of all members. */
    public List<MemberAlarm> alarms() {
        return answered().stream().flatMap(a -> a.alarms().stream()).distinct().toList();
    }

    /** Returns the member that claims leadership in the highest term. */
    public Optional<MemberReport.Answered> leader() {
        return answered().stream()
                .filter(a -> a.status().isLeader())
                .max((a, b) -> Long.compare(a.status().raftTerm(), b.status().raftTerm()));
    }

    /**
     * Returns a member's display name: its host, or its name and ID if it has no host in the play.
     */
    public String name(long id) {
        return byId(id).map(MemberReport::host)
                .or(() -> listed().stream()
                        .filter(l -> l.id() == id && !l.name().isEmpty())
                        .map(l -> l.name() + " (" + MemberStatus.hex(id) + ")")
                        .findFirst())
                .orElseGet(() -> "member " + MemberStatus.hex(id));
    }

    /** Returns what selects only this member in a command: its name, or its ID if it has no name of its own. */
    public String uniqueName(ListedMember member) {
        return uniqueName(member, listed());
    }

    /** Like {@link #uniqueName(ListedMember)}, for a list from another source. */
    public static String uniqueName(ListedMember member, List<ListedMember> listed) {
        boolean shared = listed.stream()
                .anyMatch(other -> other.id() != member.id() && other.name().equals(member.name()));
        return shared || member.name().isEmpty() ? MemberStatus.hex(member.id()) : member.name();
    }

    /** Like {@link #name}, but also names an unresponsive voter by its host if that is unambiguous. */
    public String voterName(ListedMember voter) {
        boolean onlyOne = unresponsive().size() == 1
                && voters().stream().filter(other -> byId(other.id()).isEmpty()).count() == 1;
        return unresponsive().stream()
                .map(MemberReport::host)
                .filter(host -> byId(voter.id()).isEmpty() && (onlyOne || host.equals(voter.name())))
                .findFirst()
                .orElseGet(() -> name(voter.id()));
    }

    /** Returns the enabled downgrade that a member reports, if any. */
    public Optional<MemberStatus.Downgrade> enabledDowngrade() {
        return answered().stream()
                .flatMap(member -> member.status().downgrade().stream())
                .filter(MemberStatus.Downgrade::enabled)
                .findFirst();
    }
}
