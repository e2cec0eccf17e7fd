package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.etcd.access.probe.Activity;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.PendingDowngradeProbe;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.ReferencedFiles;
import dev.rappel.modules.etcd.format.config.UnitSandbox;
import dev.rappel.modules.etcd.format.config.UnitSettings;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.certificates.LocalCertificateDirectory;
import dev.rappel.modules.etcd.member.discovery.EtcdProcess;
import dev.rappel.modules.etcd.member.discovery.LimitedJob;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import dev.rappel.modules.etcd.member.mount.MountSettings;
import dev.rappel.modules.etcd.member.peer.PeerUrlCheck;
import dev.rappel.modules.etcd.member.start.BinaryTrial;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.StartCheck;
import dev.rappel.modules.etcd.member.start.StartChecks;
import dev.rappel.modules.etcd.member.start.StartFindings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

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
     * @param notices what the start checks have found
     */
    record Remaining(List<Act> acts, Optional<String> instructions, Notices notices) {
        Remaining(List<Act> acts, Optional<String> instructions) {
            this(acts, instructions, Notices.NONE);
        }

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
        Member newHost = discover(host);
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
        Member member = discover(source);
        LimitedJob.ADD_MEMBER.requireSupported(member);
        LimitedJob.ADD_MEMBER.requireSupported(newHost);
        checkAddresses(remainingMembers());
        if (newHost.deployment() instanceof Deployment.Pod) {
            return rejoinPod(newHost, template, source, listed);
        } else if (member.deployment() instanceof Deployment.Pod) {
            return new Remaining(List.of(), Optional.of(kubeadmInstructions(template, member, newHost)));
        }
        return copyMember(newHost, template, source, listed, member);
    }

    /** Checks the cluster for {@code kubeadm join}, and returns how to run it. */
    private String kubeadmInstructions(MemberReport.Answered template, Member member, Member newHost)
            throws Failure, InterruptedException {
        checkMembers(
                newHost.host().node(),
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
                                            .map(lost -> MembersToRemove.selector(lost, cluster))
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
    private Remaining rejoinPod(Member pod, MemberReport.Answered template, HostAccess source, ListedMember listed)
            throws Failure, InterruptedException {
        MinorVersion minor = JoinVersions.minor(template);
        RejoiningPod rejoining = RejoiningPod.of(pod, minor);
        NewMemberAddresses addresses =
                new NewMemberAddresses(host, source, call.args().address());
        JoiningMember identity = new JoiningMember(
                rejoining.name(),
                rejoining.peerUrls(addresses, listed.peerUrls().getLast()),
                remainingMembers());
        checkIdentity(identity, pod.config(minor));
        checkVersion(template, minor);
        if (identity.listed().isEmpty()
                && (pod.activity() != Activity.STOPPED
                        || pod.startsWithHost()
                        || !DataDirectories.of(pod).held(host).isEmpty())) {
            throw refused(
                    "the host has the static pod of an earlier member",
                    "stop it and move its data aside with " + leaving.retireFirst(host.name()));
        }
        List<Act> acts = new ArrayList<>(rejoining.configure(identity));
        Notices notices = checkHost(new HostNeeds(), identity, DataDirectories.of(pod))
                .and(checkStart(MemberStart.ofNewMember(pod, pod.config(minor), minor), host));
        new JoinConnections(host, identity, cluster).check(option -> rejoining.pem(host, option), pod::option);
        acts.addAll(membershipActs(identity, JoinStep.Start.ofPod(pod.unit())));
        return new Remaining(acts, Optional.empty(), notices);
    }

    /** Returns the acts that add, start and promote the configured member. */
    private List<Act> membershipActs(JoiningMember identity, Act start) throws Failure {
        List<Act> acts = new ArrayList<>();
        if (JoinVersions.mustCancelDowngrade(
                cluster, remainingMembers().stream().filter(m -> !m.learner()).count())) {
            acts.add(JoinStep.CancelDowngrade.act());
        }
        if (identity.listed().isEmpty()) {
            acts.add(JoinStep.Add.act(identity.name(), identity.peerUrls()));
        }
        acts.add(start);
        acts.add(JoinStep.Promote.act(identity.name(), identity.peerUrls()));
        return acts;
    }

    /** Plans a new member as a copy of the template's unit. */
    private Remaining copyMember(
            Member newHost, MemberReport.Answered template, HostAccess source, ListedMember listed, Member member)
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
        UnitSandbox templateSandbox = new UnitSandbox(
                new UnitSettings(config.source().unitFiles(), config.source().specifiers()));
        NameAndAddressMapping own = addresses
                .map(
                        names(
                                listed,
                                source.name(),
                                member.host().node(),
                                newHost.host().node()),
                        config,
                        listed.peerUrls(),
                        learnerUrls)
                .withFixedPaths(templateSandbox.writableDirectories());
        String name = own.name(listed.name()).equals(listed.name()) ? host.name() : own.name(listed.name());
        JoiningMember identity = new JoiningMember(name, own.peerUrls(listed.peerUrls()), remainingMembers());
        // The host keeps its configured name until the join replaces its configuration.
        leaving.checkNewName(newHost.option("name").orElse(name));
        checkIdentity(identity, config);
        checkTemplateListens(source, member, config, listed);
        addresses.checkResolves(remainingMembers());
        ReferencedFiles references = new ReferencedFiles(
                config, member.process().map(EtcdProcess::workingDirectory).orElse("/"));
        NewMemberConfig written = NewMemberConfig.derive(config, minor, own, identity);
        LeftoverConfig leftovers = LeftoverConfig.of(newHost.sources(), written.config());
        UnitSandbox sandbox = new UnitSandbox(leftovers.unit());
        DataDirectories directories = DataDirectories.of(references, own);
        checkUnit(newHost, directories, sandbox, templateSandbox);
        List<Act> acts = new ArrayList<>();
        if (identity.listed().isEmpty()) {
            clearHost(newHost, directories, sandbox).ifPresent(acts::add);
        }
        leftovers.acts().forEach(acts::add);
        NewMemberSetup copy = new NewMemberSetup(
                source,
                host,
                member,
                references,
                own,
                new LocalCertificateDirectory(call.args().certificates()),
                sandbox);
        acts.addAll(copy.acts(written));
        Notices notices = checkStart(MemberStart.ofNewMember(newHost, written.config(), minor), source);
        checkFlags(source, member, written);
        notices = notices.and(checkHost(copy.needs(), identity, directories));
        new JoinConnections(host, identity, cluster)
                .check(
                        option -> {
                            Optional<String> path = references.path(option);
                            return path.isEmpty() ? Optional.empty() : copy.pem(path.get());
                        },
                        references.config()::value);
        acts.addAll(membershipActs(identity, JoinStep.Start.act(member.unit(), copy.paths())));
        return new Remaining(acts, Optional.empty(), notices);
    }

    /** Checks that the cluster would accept this member. */
    private void checkIdentity(JoiningMember identity, MemberConfig config) throws Failure {
        leaving.checkNewName(identity.name());
        checkMembers(identity.name(), identity.listed());
        for (ListedMember other : remainingMembers()) {
            boolean itself = other.learner() && identity.listed().equals(Optional.of(other));
            if (!itself && !Collections.disjoint(other.peerUrls(), identity.peerUrls())) {
                throw refused(
                        "%s already has the new member's peer URL, %s"
                                .formatted(
                                        MembersToRemove.names(List.of(other)), String.join(",", identity.peerUrls())),
                        "set etcd_address for %s in the inventory".formatted(host.name()));
            }
        }
        if (identity.listed().isEmpty()) {
            checkLearnerLimit(config);
        }
    }

    /** Counts the serving learners that this run does not promote before the host joins. */
    private void checkLearnerLimit(MemberConfig config) throws Failure {
        List<String> learners = cluster.answered().stream()
                .filter(member -> member.status().learner())
                .map(MemberReport::host)
                .filter(learner -> isLater(learner) || leaving.includesHost(learner))
                .toList();
        int limit = config.value("max-learners")
                .or(() -> config.value("experimental-max-learners"))
                .filter(value -> value.matches("[0-9]{1,9}"))
                .map(Integer::parseInt)
                .orElse(1);
        if (!learners.isEmpty() && learners.size() >= limit) {
            throw refused(
                    "the cluster accepts no more learners beside " + String.join(", ", learners),
                    "promote or remove them first, without this host: -l 'all:!%s'".formatted(host.name()));
        }
    }

    /** A template whose listener was edited but not restarted would pass on a URL at which nothing listens. */
    private static void checkTemplateListens(HostAccess source, Member member, MemberConfig config, ListedMember listed)
            throws Failure, InterruptedException {
        String listenUrls = PeerUrlCheck.listenUrls(config);
        if (member.runsOldConfig()
                && ConfigSetting.isLiteral(listenUrls)
                && !PeerUrlCheck.serves(listenUrls, listed.peerUrls())
                && LearnerHosts.isAt(listed.peerUrls(), source, Optional.empty())) {
            throw refused(
                    "%s is configured to listen at %s, but the member list has it at %s"
                            .formatted(source.name(), listenUrls, String.join(",", listed.peerUrls())),
                    "finish or revert that change on %s, which is the template for the new member"
                            .formatted(source.name()));
        }
    }

    private void checkUnit(
            Member newHost, DataDirectories directories, UnitSandbox sandbox, UnitSandbox templateSandbox)
            throws Failure {
        if (newHost.deployment() instanceof Deployment.Unit own && own.load() == Deployment.Unit.Load.MASKED) {
            throw refused(newHost.unit() + " is masked", "run `systemctl unmask %s`".formatted(newHost.unit()));
        }
        for (String path : List.of(directories.data(), directories.wal())) {
            if (!path.isEmpty() && sandbox.isReadOnly(path) && !templateSandbox.isReadOnly(path)) {
                throw refused(
                        "a drop-in of %s on %s makes %s read-only".formatted(newHost.unit(), host.name(), path),
                        "add the directory to its StateDirectory= or ReadWritePaths=");
            }
        }
    }

    /** Checks the host's disks, besides the given needs. */
    private Notices checkHost(HostNeeds needs, JoiningMember identity, DataDirectories directories)
            throws Failure, InterruptedException {
        StartFindings mounts = StartFindings.NONE;
        // A learner of an earlier run may have filled that space already.
        if (identity.listed().isEmpty()) {
            mounts = StartChecks.ofNewData(host, directories.data(), directories.wal(), MountSettings.of(call));

            needs.addStorage(directories, JoinModule.largestDatabase(cluster));
        }
        needs.check(host);
        return mounts.notices(call.args().waivers());
    }

    /**
     * Makes the start checks.
     *
     * @param template the host whose options the new member gets
     */
    private Notices checkStart(MemberStart start, HostAccess template) throws Failure, InterruptedException {
        StartFindings findings = StartChecks.run(Etcd.of(host, call), start)
                .withHelp(StartCheck.LISTEN_URLS, "free the port on %s, or set its etcd_address".formatted(host.name()))
                .withHelp(StartCheck.OPTIONS, correctTemplate(template))
                .withHelp(StartCheck.FORCE_NEW_CLUSTER, correctTemplate(template));

        return findings.notices(call.args().waivers());
    }

    private static String correctTemplate(HostAccess template) {
        return "correct the configuration on %s, which is the template for the new member".formatted(template.name());
    }

    /** The members that remain in the cluster when the new one joins. */
    private List<ListedMember> remainingMembers() {
        List<ListedMember> lost = leaving.lost();
        return cluster.listed().stream().filter(m -> !lost.contains(m)).toList();
    }

    private Member discover(HostAccess at) throws Failure, InterruptedException {
        String unit = call.on(at.name()).access().unit();
        return discovery.on(at, unit);
    }

    private MinorVersion minor(Member member, Member newHost) throws Failure {
        if (!member.host().arch().equals(newHost.host().arch())) {
            throw refused(
                    "the other members' binaries are built for %s, but the host is %s"
                            .formatted(member.host().arch(), newHost.host().arch()),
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
                                + MembersToRemove.selector(other, cluster));
            } else if (!itself && other.name().equals(name)) {
                throw refused(
                        "another member is already named " + name,
                        leaving.listed().contains(other)
                                ? "rename the host: a serving member is removed only after the new one has joined"
                                : "rename the host, or remove that member: -e etcd_remove="
                                        + MembersToRemove.selector(other, cluster));
            }
        }
    }

    /** Checks that an unfinished join belongs to another host that this run handles before the current one. */
    private void checkJoinsEarlier(ListedMember learner, String learnerHost) throws Failure {
        if (learnerHost.equals(host.name())) {
            throw refused(
                    "an earlier run added this host as a learner at another address: "
                            + String.join(",", learner.peerUrls()),
                    "use that address, or abandon that join: -e etcd_remove=" + learnerHost);
        } else if (isLater(learnerHost)) {
            throw refused(
                    learnerHost + " has not finished joining",
                    "finish that join first: -l 'all:!%s'".formatted(host.name()));
        }
    }

    private boolean isLater(String other) {
        List<String> order =
                host.partitionHosts().stream().map(HostAccess::name).toList();
        return order.indexOf(other) > order.indexOf(host.name());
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
        if (PendingDowngradeProbe.pending(Etcd.of(host, call), cluster) == DowngradeStatus.ON) {
            throw refused(
                    "a downgrade is enabled, and no member can join until it has ended",
                    PendingDowngradeProbe.CANCEL_HELP);
        }
    }

    /** The new host has no binary yet that the start checks could run. */
    private static void checkFlags(HostAccess source, Member member, NewMemberConfig written)
            throws Failure, InterruptedException {
        String binary = Objects.requireNonNull(member.binaries().get("etcd")).path();
        Optional<String> problem = BinaryTrial.rejection(source, binary, written.flags());
        if (problem.isPresent()) {
            throw refused("the new member would not start: " + problem.get(), correctTemplate(source));
        }
    }

    /**
     * Checks that the host has no other member or leftover data, which would keep the new member from starting.
     *
     * @return the action that stops the default member started by the etcd package, if that member is running
     */
    private Optional<Act> clearHost(Member newHost, DataDirectories wanted, UnitSandbox sandbox)
            throws Failure, InterruptedException {
        Optional<String> defaultData = defaultMemberData(newHost);
        DataDirectories empty =
                defaultData.equals(Optional.of(wanted.data())) ? new DataDirectories("", wanted.wal()) : wanted;
        List<String> held = empty.held(host);
        if (held.isEmpty() && sandbox.hasDynamicUser()) {
            held = empty.inPrivate(sandbox).held(host);
        }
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
        } else if (defaultData.isEmpty() && (newHost.process().isPresent() || isCrashLooping(newHost))) {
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

    /** Such a unit has a process only now and then, and could start with half of its new configuration. */
    private static boolean isCrashLooping(Member member) {
        return member.activity() == Activity.STARTING;
    }

    static String moveCommand(String path) {
        return "mv -T " + ShellWords.quote(path) + " " + ShellWords.quote(path + ".old");
    }

    /** Returns the data and WAL paths of the host's own unit; {@code etcd.leave} moves no others aside. */
    private static List<String> ownDataPaths(Member newHost) {
        DataDirectories own = DataDirectories.of(newHost);
        return newHost.isDeployed() ? List.of(own.data() + "/member", own.wal()) : List.of();
    }

    private Optional<String> defaultMemberData(Member newHost) throws Failure, InterruptedException {
        boolean runsDefault = newHost.process().isPresent() && ClusterQuery.runsEmptyDefaultMember(Etcd.of(host, call));
        return newHost.data().stream()
                .filter(directory -> runsDefault && directory.isOpen())
                .findFirst()
                .map(directory -> directory.path().replaceFirst("/+$", ""));
    }

    /** Maps the source's member name, inventory name and hostname to those of the new member. */
    private SequencedMap<String, String> names(ListedMember listed, String source, String from, String to) {
        Map<String, String> names = new HashMap<>();
        names.put(source, host.name());
        names.put(shortName(from), shortName(to));
        names.put(from, to);
        // A name that several members have, such as etcd, does not mark a path as the source's own.
        if (cluster.uniqueName(listed).equals(listed.name())) {
            names.putIfAbsent(listed.name(), host.name());
        }
        return NameAndAddressMapping.longestFirst(names);
    }

    private static String shortName(String node) {
        return node.contains(".") ? node.substring(0, node.indexOf('.')) : node;
    }

    private static Failure refused(String why, String help) {
        return Failure.of(Failure.Kind.REFUSED, why).help(help);
    }
}
