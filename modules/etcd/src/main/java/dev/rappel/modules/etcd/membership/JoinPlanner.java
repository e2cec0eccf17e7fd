package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.etcd.certificates.LocalCertificateDirectory;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.cluster.PendingDowngradeProbe;
import dev.rappel.modules.etcd.config.ConfigTranslator;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.MemberContainer;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.modules.etcd.host.member.MemberTimeouts;
import dev.rappel.modules.etcd.host.options.ConfigValidator;
import dev.rappel.modules.etcd.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the join of a host, using a healthy member as the template. Skips the steps that an earlier
 * run completed.
 *
 * @param cluster the current cluster state
 * @param leaving the members to be removed
 */
record JoinPlanner(
        HostAccess host,
        ModuleCall<JoinArguments> call,
        MemberDiscovery discovery,
        ClusterState cluster,
        MembersToRemove leaving) {

    /**
     * The remaining work.
     *
     * @param instructions what the operator must do instead
     */
    record Remaining(List<Act> acts, Optional<String> instructions) {
        static Remaining of(List<Act> acts) {
            return new Remaining(acts, Optional.empty());
        }
    }

    /**
     * Returns the acts in order; none if the host's member is being removed, or if kubeadm must add the host.
     *
     * @throws Failure of kind REFUSED if the host cannot join
     */
    Remaining plan() throws Failure, InterruptedException {
        if (leaving.includesHost(host.name())) {
            return Remaining.of(List.of());
        }
        DiscoveredMember newHost = discover(host);
        MemberReport.Answered template = JoinVersions.template(cluster)
                .orElseThrow(() -> refused("no healthy member has a configuration to copy", "start the members first"));
        HostAccess source = host.partitionHosts().stream()
                .filter(h -> h.name().equals(template.host()))
                .findFirst()
                .orElseThrow();
        ListedMember listed = cluster.listed().stream()
                .filter(m -> m.id() == template.status().id())
                .findFirst()
                .orElseThrow();
        DiscoveredMember member = discover(source);
        MemberContainer.requireNone(member, "adding a member");
        MemberContainer.requireNone(newHost, "adding a member");
        checkAddresses(remainingMembers());
        if (newHost.isPod()) {
            return Remaining.of(rejoinPod(newHost, template));
        } else if (member.isPod()) {
            return new Remaining(List.of(), Optional.of(kubeadmInstructions(template, member, newHost)));
        }
        return Remaining.of(copyMember(newHost, template, source, listed, member));
    }

    /** Checks the cluster for {@code kubeadm join}, and returns how to run it. */
    private String kubeadmInstructions(
            MemberReport.Answered template, DiscoveredMember member, DiscoveredMember newHost)
            throws Failure, InterruptedException {
        checkMembers(
                newHost.node(),
                remainingMembers().stream()
                        .filter(m -> host.name().equals(leaving.learnerHosts().get(m.id())))
                        .findFirst());
        checkNoDowngrade(template);
        String instructions = KubeadmJoin.instructions(host.name(), template.host(), member);
        List<ListedMember> serving = leaving.serving();
        if (!serving.isEmpty()) {
            throw refused(
                    "%s must join before %s is removed".formatted(host.name(), MembersToRemove.names(serving)),
                    leaving.lost().isEmpty()
                            ? instructions
                            : "first remove only the lost member: -e etcd_remove="
                                    + leaving.lost().stream()
                                            .map(MembersToRemove::name)
                                            .collect(Collectors.joining(",")));
        }
        return instructions;
    }

    private void checkNoDowngrade(MemberReport.Answered template) throws Failure, InterruptedException {
        if (template.status()
                .downgrade()
                .filter(MemberStatus.Downgrade::enabled)
                .isPresent()) {
            throw refused(
                    "a downgrade is enabled, and no member can join until it has ended",
                    PendingDowngradeProbe.CANCEL_HELP);
        }
        checkVersion(template, JoinVersions.minor(template));
    }

    /** Plans a new member on a node that still has its manifest and certificates, but no data. */
    private List<Act> rejoinPod(DiscoveredMember pod, MemberReport.Answered template)
            throws Failure, InterruptedException {
        MinorVersion minor = JoinVersions.minor(template);
        RejoiningPod rejoining = RejoiningPod.of(pod, minor);
        Optional<ListedMember> existingLearner = remainingMembers().stream()
                .filter(m -> m.peerUrls().equals(rejoining.peerUrls()))
                .findFirst();
        leaving.checkNewName(rejoining.name());
        checkMembers(rejoining.name(), existingLearner);
        checkVersion(template, minor);
        if (existingLearner.isEmpty()
                && (!pod.property("ActiveState").equals("inactive")
                        || pod.startsWithHost()
                        || !DataDirectories.of(pod).held(host).isEmpty())) {
            throw refused(
                    "the host has the static pod of an earlier member",
                    "stop it and move its data aside with " + leaving.retireFirst(host.name()));
        }
        List<Act> acts = new ArrayList<>(rejoining.configure(initialCluster(rejoining.name(), rejoining.peerUrls())));
        acts.addAll(membershipActs(
                rejoining.name(), rejoining.peerUrls(), existingLearner, JoinStep.Start.ofPod(pod.unit())));
        return acts;
    }

    /** Returns the acts that add, start and promote the configured member. */
    private List<Act> membershipActs(
            String name, List<String> peerUrls, Optional<ListedMember> existingLearner, Act start) throws Failure {
        List<Act> acts = new ArrayList<>();
        if (JoinVersions.mustCancelDowngrade(
                cluster, remainingMembers().stream().filter(m -> !m.learner()).count())) {
            acts.add(JoinStep.CancelDowngrade.act());
        }
        if (existingLearner.isEmpty()) {
            acts.add(JoinStep.Add.act(name, peerUrls));
        }
        acts.add(start);
        acts.add(JoinStep.Promote.act(name, peerUrls));
        return acts;
    }

    /** Plans a new member as a copy of the template's unit. */
    private List<Act> copyMember(
            DiscoveredMember newHost,
            MemberReport.Answered template,
            HostAccess source,
            ListedMember listed,
            DiscoveredMember member)
            throws Failure, InterruptedException {
        MinorVersion minor = minor(member, newHost);
        MemberConfig config = member.config(minor);
        checkVersion(template, minor);
        NewMemberAddresses addresses =
                new NewMemberAddresses(host, source, call.args().address());
        List<String> learnerUrls = remainingMembers().stream()
                .filter(m -> host.name().equals(leaving.learnerHosts().get(m.id())))
                .findFirst()
                .map(ListedMember::peerUrls)
                .orElse(List.of());
        NameAndAddressMapping own = addresses.map(
                names(listed, source.name(), member.node(), newHost.node()), config, listed.peerUrls(), learnerUrls);
        String name = own.name(listed.name());
        List<String> peerUrls = listed.peerUrls().stream().map(own::urls).toList();
        Optional<ListedMember> existingLearner = remainingMembers().stream()
                .filter(m -> m.peerUrls().equals(peerUrls))
                .findFirst();
        leaving.checkNewName(name);
        // The host keeps its configured name until the join replaces its configuration.
        leaving.checkNewName(newHost.option("name").orElse(name));
        checkMembers(name, existingLearner);
        addresses.checkResolves(remainingMembers());
        ReferencedFiles references = new ReferencedFiles(
                config,
                member.process()
                        .map(DiscoveredMember.RunningMember::workingDirectory)
                        .orElse("/"));
        List<Act> acts = new ArrayList<>();
        if (existingLearner.isEmpty()) {
            clearHost(newHost, references, own).ifPresent(acts::add);
        }
        NewMemberConfig written = NewMemberConfig.derive(config, minor, own, initialCluster(name, peerUrls));
        NewMemberSetup copy = new NewMemberSetup(
                source,
                host,
                member,
                references,
                own,
                new LocalCertificateDirectory(call.args().certificates()));
        acts.addAll(copy.acts(written));
        checkConfig(source, member, written, minor);
        checkCertificate(references, copy, peerUrls);
        acts.addAll(membershipActs(name, peerUrls, existingLearner, JoinStep.Start.act(member.unit(), copy.paths())));
        return acts;
    }

    /** The members that remain in the cluster when the new one joins. */
    private List<ListedMember> remainingMembers() {
        List<ListedMember> lost = leaving.lost();
        return cluster.listed().stream().filter(m -> !lost.contains(m)).toList();
    }

    private DiscoveredMember discover(HostAccess at) throws Failure, InterruptedException {
        String unit = call.on(at.name()).access().unit();
        return discovery.on(at, unit);
    }

    private MinorVersion minor(DiscoveredMember member, DiscoveredMember newHost) throws Failure {
        if (!member.arch().equals(newHost.arch())) {
            throw refused(
                    "the other members' binaries are built for %s, but the host is %s"
                            .formatted(member.arch(), newHost.arch()),
                    "use hosts of one architecture");
        }
        return member.installedMinor()
                .filter(m -> ConfigTranslator.supports(m, m))
                .orElseThrow(() -> refused(
                        "cannot determine the version of the other members",
                        "check their binary: systemctl cat " + member.unit()));
    }

    /**
     * Checks that members are reachable from other hosts. A member bootstrapped without a peer URL
     * advertises {@code localhost}, which only works for a single-member cluster.
     */
    static void checkAddresses(List<ListedMember> members) throws Failure {
        for (ListedMember member : members) {
            // Peers try each URL in turn (server/etcdserver/api/rafthttp/urlpick.go).
            if (member.peerUrls().stream().allMatch(Endpoint::isLocalUrl)) {
                throw refused(
                        "other members cannot reach %s at %s"
                                .formatted(MembersToRemove.name(member), String.join(", ", member.peerUrls())),
                        "set its listen-peer-urls and initial-advertise-peer-urls to a reachable address, restart it,"
                                + " then: etcdctl member update "
                                + MemberStatus.hex(member.id())
                                + " --peer-urls=URL");
            }
        }
    }

    /** etcd refuses to add a member while another is down. */
    private void checkMembers(String name, Optional<ListedMember> existingLearner) throws Failure {
        for (ListedMember other : remainingMembers()) {
            boolean itself = existingLearner.equals(Optional.of(other));
            String learnerHost = leaving.learnerHosts().get(other.id());
            if (learnerHost != null && !itself) {
                checkJoinsEarlier(other, learnerHost);
            } else if (MembersToRemove.isUnavailable(other, cluster) && !(itself && other.learner())) {
                throw refused(
                        "member %s is not serving on any host of this play, and no member can join while one is down"
                                .formatted(MembersToRemove.names(List.of(other))),
                        "start it, or add its host to the play; if it is permanently lost, pass -e etcd_remove="
                                + MembersToRemove.name(other));
            } else if (!itself && other.name().equals(name)) {
                throw refused(
                        "another member is already named " + name,
                        leaving.listed().contains(other)
                                ? "rename the host: a serving member is removed only after the new one has joined"
                                : "rename the host, or remove that member: -e etcd_remove=" + name);
            }
        }
    }

    /** Checks that an unfinished join belongs to another host that this run handles before the current one. */
    private void checkJoinsEarlier(ListedMember learner, String learnerHost) throws Failure {
        List<String> order =
                host.partitionHosts().stream().map(HostAccess::name).toList();
        if (learnerHost.equals(host.name())) {
            throw refused(
                    "an earlier run added this host as a learner at another address: "
                            + String.join(",", learner.peerUrls()),
                    "use that address, or abandon that join: -e etcd_remove=" + learnerHost);
        } else if (order.indexOf(learnerHost) > order.indexOf(host.name())) {
            throw refused(
                    learnerHost + " has not finished joining",
                    "finish that join first: -l 'all:!%s'".formatted(host.name()));
        }
    }

    private void checkVersion(MemberReport.Answered template, MinorVersion installed)
            throws Failure, InterruptedException {
        if (MinorVersion.parse(template.status().version())
                .filter(running -> installed.compareTo(running) < 0)
                .isPresent()) {
            throw refused(
                    "%s runs %s, but its binary on disk is already %s"
                            .formatted(template.host(), template.status().version(), installed),
                    "restore the running version's binary and configuration on that host: it is the template for the new member");
        }
        if (PendingDowngradeProbe.pending(host, MemberAccessByHost.of(call, JoinArguments::access), cluster)
                == DowngradeStatus.ON) {
            throw refused(
                    "a downgrade is enabled, and no member can join until it has ended",
                    PendingDowngradeProbe.CANCEL_HELP);
        }
    }

    private static void checkConfig(
            HostAccess source, DiscoveredMember member, NewMemberConfig written, MinorVersion minor)
            throws Failure, InterruptedException {
        String binary = Objects.requireNonNull(member.binaries().get("etcd")).path();
        Optional<String> problem = ConfigValidator.problem(source, binary, written.config(), minor, written.flags());
        if (problem.isPresent()) {
            throw refused(
                    "the new member would not start: " + problem.get(),
                    "correct the configuration on %s, which is the template for the new member"
                            .formatted(source.name()));
        }
    }

    private void checkCertificate(ReferencedFiles references, NewMemberSetup copy, List<String> peerUrls)
            throws Failure, InterruptedException {
        Optional<PeerCertificateCheck> shown = certificate("peer-", references, copy);
        if (shown.isPresent()) {
            shown.get().checkIncoming(peerUrls);
        }
        // Since 3.5 a member may use a separate client certificate for outgoing peer connections.
        Optional<PeerCertificateCheck> own =
                certificate("peer-client-", references, copy).or(() -> shown);
        if (own.isPresent()) {
            own.get().checkOutgoing(peerUrls, remainingMembers());
        }
    }

    /**
     * @param prefix the prefix of the certificate and key options
     */
    private Optional<PeerCertificateCheck> certificate(String prefix, ReferencedFiles references, NewMemberSetup copy)
            throws Failure, InterruptedException {
        Optional<PemReader> shown = pem(prefix + "cert-file", references, copy);
        Optional<PemReader> key = pem(prefix + "key-file", references, copy);
        return shown.isEmpty() || key.isEmpty()
                ? Optional.empty()
                : Optional.of(new PeerCertificateCheck(
                        host, shown.get(), key.get(), pem("peer-trusted-ca-file", references, copy)));
    }

    private static Optional<PemReader> pem(String option, ReferencedFiles references, NewMemberSetup copy)
            throws Failure, InterruptedException {
        Optional<String> path = references.path(option);
        return path.isEmpty() ? Optional.empty() : copy.pem(path.get());
    }

    /**
     * Checks that the host has no other member or leftover data, which would keep the new member from starting.
     *
     * @return the action that stops the default member started by the etcd package, if that member is running
     */
    private Optional<Act> clearHost(DiscoveredMember newHost, ReferencedFiles references, NameAndAddressMapping own)
            throws Failure, InterruptedException {
        Optional<String> defaultData = defaultMemberData(newHost);
        String data = references
                .dataDir()
                .map(own::path)
                .map(path -> path.replaceFirst("/+$", ""))
                .filter(path -> !defaultData.equals(Optional.of(path)))
                .orElse("");
        String wal = references.path("wal-dir").map(own::path).orElse("");
        List<String> held = new DataDirectories(data, wal).held(host);
        if (!held.isEmpty()) {
            throw refused(
                    "found data of an earlier member in " + String.join(" and ", held),
                    ownDataPaths(newHost).containsAll(held)
                            ? "move it aside with " + leaving.retireFirst(host.name())
                            : "make sure that no etcd uses it, move it aside on %s with `%s`, then run again"
                                    .formatted(
                                            host.name(),
                                            held.stream()
                                                    .map(JoinPlanner::moveCommand)
                                                    .collect(Collectors.joining(" && "))));
        } else if (defaultData.isEmpty() && newHost.process().isPresent()) {
            throw refused(
                    "%s already runs an etcd that is not a member of this cluster".formatted(newHost.unit()),
                    "stop it and move its data aside with " + leaving.retireFirst(host.name()));
        }
        return defaultData
                .map(directory -> new DataDirectories(directory, ""))
                .map(directories -> Act.quiet(
                        Act.Kind.REMOVE,
                        "default member",
                        "stop the empty single-member etcd on localhost; its data is kept in " + directories.kept(),
                        newHost.supervisor().disable(newHost, MemberTimeouts.of(newHost, Optional.empty())),
                        directories.moveAside()));
    }

    static String moveCommand(String path) {
        return "mv -T " + ShellWords.quote(path) + " " + ShellWords.quote(path + ".old");
    }

    /** Returns the data and WAL paths of the host's own unit; {@code etcd.leave} moves no others aside. */
    private static List<String> ownDataPaths(DiscoveredMember newHost) {
        DataDirectories own = DataDirectories.of(newHost);
        return newHost.isUnit() ? List.of(own.data() + "/member", own.wal()) : List.of();
    }

    private Optional<String> defaultMemberData(DiscoveredMember newHost) throws Failure, InterruptedException {
        boolean runsDefault = newHost.process().isPresent()
                && ClusterQuery.runsEmptyDefaultMember(host, MemberAccessByHost.of(call, JoinArguments::access));
        return newHost.data().stream()
                .filter(directory -> runsDefault && directory.isOpen())
                .findFirst()
                .map(directory -> directory.path().replaceFirst("/+$", ""));
    }

    private String initialCluster(String name, List<String> peerUrls) {
        Stream<String> others = remainingMembers().stream()
                .filter(m -> !m.peerUrls().equals(peerUrls))
                .flatMap(m -> m.peerUrls().stream().map(url -> MembersToRemove.name(m) + "=" + url));
        return Stream.concat(others, peerUrls.stream().map(url -> name + "=" + url))
                .collect(Collectors.joining(","));
    }

    /** Maps the source's member name, inventory name and hostname to those of the new member. */
    private SequencedMap<String, String> names(ListedMember listed, String source, String from, String to) {
        Map<String, String> names = new HashMap<>();
        names.put(source, host.name());
        names.put(shortName(from), shortName(to));
        names.put(from, to);
        names.putIfAbsent(listed.name(), host.name());
        return NameAndAddressMapping.longestFirst(names);
    }

    private static String shortName(String node) {
        return node.contains(".") ? node.substring(0, node.indexOf('.')) : node;
    }

    private static Failure refused(String why, String help) {
        return Failure.of(Failure.Kind.REFUSED, why).help(help);
    }
}
