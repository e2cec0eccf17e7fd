package dev.rappel.modules.etcd.cluster.diagnosis;

import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.fallback;
import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.list;
import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.repair;
import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.run;
import static dev.rappel.modules.etcd.cluster.diagnosis.ClusterEvidence.names;

import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of a {@link Diagnosis} for a cluster that Rappel cannot see whole. */
record AccessRemedies(ClusterEvidence evidence) {
    private static final String ISSUE = "etcd-issue-certificates.yml";
    private static final String RENEW = "etcd-renew-certificates.yml";
    private static final String NEW_CA = "All members will restart at once, and clients will need the new CA";

    /** If some members accept the login, the fault is with the others. */
    List<Remedy> login() {
        ClusterState cluster = evidence.cluster();
        boolean rejected = cluster.answered().stream().anyMatch(MemberReport.Answered::requiresLogin)
                || cluster.unresponsive().stream().anyMatch(report -> report.reason() == MemberReason.LOGIN_NEEDED);
        if (!rejected || !cluster.healthyVoters().isEmpty()) {
            return List.of();
        }
        var again = new RollbackRecipe(
                Optional.empty(),
                List.of("@LOGIN_FILE"),
                List.of(new RollbackRecipe.Input(
                        "LOGIN_FILE",
                        "a YAML file that sets etcd_auth_user and etcd_auth_password to a user with the root role")),
                List.of("etcd_auth_user", "etcd_auth_password"),
                Optional.empty());
        return List.of(repair(
                List.of(),
                "etcd needs a valid login; the cluster may well be healthy",
                List.of(new Remedy.RunsPlaybook(again, Optional.empty()))));
    }

    List<Remedy> severalClusters() {
        Map<Long, List<String>> clusters = evidence.cluster().answered().stream()
                .collect(Collectors.groupingBy(
                        member -> member.status().cluster(),
                        LinkedHashMap::new,
                        Collectors.mapping(MemberReport::host, Collectors.toList())));
        return clusters.size() <= 1
                ? List.of()
                : List.of(
                        repair(
                                List.of(),
                                "the hosts belong to several clusters; check one at a time",
                                clusters.values().stream()
                                        .map(run(Actions.HEALTH)::limitedTo)
                                        .toList()),
                        fallback(
                                        "they should be one cluster",
                                        List.of(new Remedy.ByHand(
                                                "stop etcd on the hosts whose data is not needed, and check again")))
                                .with(Remedy.Interruption.STOP));
    }

    List<Remedy> excludedHosts() {
        ClusterEvidence.Reach reach = evidence.reach();
        List<String> excluded = reach.excluded().stream()
                .filter(host -> !reach.declaredLost().contains(host))
                .toList();
        List<String> members = evidence.listed().stream()
                .map(ListedMember::name)
                .filter(excluded::contains)
                .toList();
        int missing = evidence.listed().size()
                - evidence.hosts().size()
                - reach.unreachable().size();
        boolean sawNothing = evidence.where(host -> host.presence() != HostEvidence.Presence.UNKNOWN)
                .isEmpty();
        if (sawNothing || excluded.isEmpty() || (!evidence.listed().isEmpty() && missing <= 0)) {
            return List.of();
        }
        // The group may hold other clusters too.
        boolean identified = !members.isEmpty() && members.size() >= missing;
        List<String> all = Stream.of(names(evidence.hosts()), reach.unreachable(), identified ? members : excluded)
                .flatMap(List::stream)
                .sorted()
                .toList();
        return List.of(repair(
                List.of(),
                "the repair depends on hosts that were left out",
                List.of(run(Actions.HEALTH).limitedTo(all))));
    }

    /** Starting the unit, or moving data for it, could stop the server that is the real member. */
    List<Remedy> unexplainedServers() {
        SequencedMap<List<String>, List<String>> hostsByServers = new LinkedHashMap<>();
        Set<String> units = new TreeSet<>();
        for (String host : names(evidence.hosts())) {
            List<OtherEtcdInstances.Server> servers = evidence.unexplained(host);
            if (!servers.isEmpty()) {
                hostsByServers
                        .computeIfAbsent(
                                servers.stream()
                                        .map(OtherEtcdInstances.Server::where)
                                        .sorted()
                                        .toList(),
                                _ -> new ArrayList<>())
                        .add(host);
                servers.forEach(server -> units.add(server.unit().isPresent() ? server.name() : ""));
            }
        }
        // A variable on the command line applies to all hosts, so none may have its member in another unit.
        boolean sameEverywhere = units.size() == 1
                && !units.contains("")
                && evidence.cluster().answered().isEmpty();
        Remedy.Action action = sameEverywhere
                ? run(
                        Actions.HEALTH,
                        MemberAccess.UNIT_VARIABLE + "=" + units.iterator().next())
                : new Remedy.ByHand(
                        "set each host's etcd_unit in the inventory to the unit of its member, and check again");
        List<Remedy> remedies = new ArrayList<>();
        hostsByServers.forEach((servers, hosts) -> remedies.add(repair(
                hosts,
                "its unit is not running, but etcd runs there " + String.join(" and ", servers)
                        + ", which may be the member",
                List.of(action))));
        if (!remedies.isEmpty()) {
            remedies.add(fallback(
                            "that is not this cluster's member",
                            List.of(
                                    new Remedy.ByHand(
                                            "give the two their own ports and data directories, and no Conflicts=; or stop that one; then check again")))
                    .with(Remedy.Interruption.RESTART));
        }
        return remedies;
    }

    /** Applies when all members serve. */
    List<Remedy> unreachableHosts() {
        List<String> hosts = evidence.reach().unreachable();
        boolean former = evidence.cluster().hasQuorum()
                && evidence.where(evidence::serves).size() == evidence.listed().size();
        return hosts.isEmpty() || !former
                ? List.of()
                : List.of(repair(
                        hosts,
                        "unreachable, and not a member; delete it from the inventory, or leave it out",
                        List.of(run(Actions.HEALTH).limitedTo(names(evidence.hosts())))));
    }

    List<Remedy> expiredCertificates() {
        List<HostEvidence> hosts = evidence.where(host -> !host.expired().isEmpty() && !evidence.isOutsider(host));
        List<HostEvidence.ExpiredFile> files =
                hosts.stream().flatMap(host -> host.expired().stream()).toList();
        if (files.isEmpty()) {
            return List.of();
        }

        boolean ca = files.stream().anyMatch(HostEvidence.ExpiredFile::isCa);
        String finding = "expired: "
                + list(files.stream()
                        .map(HostEvidence.ExpiredFile::path)
                        .distinct()
                        .toList()) + (ca ? ". " + NEW_CA : "");
        if (!hosts.stream().allMatch(host -> host.controls().canIssue())) {
            var directory = new RollbackRecipe.Input(
                    "NEW_FILES", "a directory with the new certificates and keys, in a subdirectory for each host");
            return List.of(repair(
                    names(hosts),
                    finding,
                    onReachable(run(RENEW, List.of("etcd_certificates=NEW_FILES"), List.of(directory)))));
        }
        Remedy.RunsPlaybook withNewCa = run(ISSUE, "etcd_rotate_ca=true");
        if (ca) {
            return List.of(repair(names(hosts), finding, onReachable(withNewCa, run(RENEW))));
        }
        Remedy.RunsPlaybook withSameCa = run(
                ISSUE,
                List.of("etcd_ca_cert=CA_CERT", "etcd_ca_key=CA_KEY"),
                List.of(
                        new RollbackRecipe.Input("CA_CERT", "the certificate of the members' CA"),
                        new RollbackRecipe.Input(
                                "CA_KEY", "its key; omit both if Rappel has created the CA in this directory")));
        return List.of(
                repair(names(hosts), finding, onReachable(withSameCa, run(RENEW))),
                fallback(
                        "the CA's key is lost for good, and you accept the outage that the renewal's plan will name. "
                                + NEW_CA,
                        onReachable(withNewCa, run(RENEW))));
    }

    private List<Remedy.RunsPlaybook> onReachable(Remedy.RunsPlaybook... playbooks) {
        return Stream.of(playbooks)
                .map(playbook -> evidence.reach().unreachable().isEmpty()
                        ? playbook
                        : playbook.limitedTo(names(evidence.hosts())))
                .toList();
    }
}
