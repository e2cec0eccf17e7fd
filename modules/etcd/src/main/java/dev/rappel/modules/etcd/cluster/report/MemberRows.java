package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Pairs the hosts of the play with the entries of the member list, so that each member has one row. */
final class MemberRows {
    private MemberRows() {}

    /**
     * Returns the rows, sorted by name.
     *
     * @param listed the member list; empty if it is unknown
     * @param live the figures of the members that answered, by name
     * @param files the findings on the hosts, by name
     */
    static List<MemberRow> of(
            ClusterState cluster,
            List<ListedMember> listed,
            Map<String, MemberRow.Live> live,
            Map<String, MemberRow.HostFiles> files) {
        List<ListedMember> missing = listed.stream()
                .filter(member -> cluster.byId(member.id()).isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
        Map<String, ListedMember> memberByHost = new HashMap<>();
        List<String> unpaired = new ArrayList<>();
        for (MemberReport report : cluster.unresponsive()) {
            missing.stream()
                    .filter(member -> member.name().equals(report.host()))
                    .findFirst()
                    .ifPresentOrElse(
                            member -> memberByHost.put(report.host(), member), () -> unpaired.add(report.host()));
        }
        missing.removeAll(memberByHost.values());
        if (unpaired.size() == 1 && missing.size() == 1) {
            memberByHost.put(unpaired.removeFirst(), missing.removeFirst());
        }

        List<MemberRow> rows = new ArrayList<>();
        for (MemberReport report : cluster.reports()) {
            String name = report.host();
            OptionalLong id = report instanceof MemberReport.Answered answered
                    ? OptionalLong.of(answered.status().id())
                    : Stream.ofNullable(memberByHost.get(name))
                            .mapToLong(ListedMember::id)
                            .findFirst();
            rows.add(new MemberRow(
                    name,
                    id,
                    state(report),
                    Optional.ofNullable(live.get(name)),
                    Optional.ofNullable(files.get(name))));
        }
        // Otherwise the unpaired hosts already stand for these members.
        if (missing.size() > unpaired.size()) {
            for (ListedMember member : missing) {
                String name = ClusterState.uniqueName(member, listed);
                rows.add(new MemberRow(
                        name,
                        OptionalLong.of(member.id()),
                        MemberRow.State.UNKNOWN,
                        Optional.empty(),
                        Optional.empty()));
            }
        }
        rows.sort(Comparator.comparing(MemberRow::name));
        return rows;
    }

    private static MemberRow.State state(MemberReport report) {
        return switch (report) {
            case MemberReport.Answered answered when answered.requiresLogin() -> MemberRow.State.UNKNOWN;
            case MemberReport.Answered answered ->
                answered.isHealthy() ? MemberRow.State.HEALTHY : MemberRow.State.UNHEALTHY;
            case MemberReport.Unresponsive unresponsive ->
                unresponsive.reason() == MemberReason.NOT_RUNNING ? MemberRow.State.STOPPED : MemberRow.State.UNKNOWN;
        };
    }
}
