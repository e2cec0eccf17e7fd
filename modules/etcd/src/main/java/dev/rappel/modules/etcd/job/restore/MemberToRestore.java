package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.Activity;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberContainer;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.start.PathFacts;
import dev.rappel.modules.etcd.member.start.Placement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A host of the new cluster and its etcd configuration, whether or not etcd is running.
 *
 * @param state the progress of its restore, as reported by {@code look.sh}
 * @param peer its peer URLs in the restored cluster; empty until they have been chosen
 */
record MemberToRestore(
        String host,
        Member member,
        Map<String, String> state,
        StoredData data,
        PathFacts paths,
        Optional<PeerUrlChoice.Result> peer) {

    /**
     * The number of copies that need disk space: the uploaded snapshot and the data restored from it. The current
     * data is only renamed.
     */
    private static final int COPIES = 2;

    private static final long DEFAULT_QUOTA = 2L << 30;

    private static final String DEFAULT_PEER_URL = "http://localhost:2380";

    MemberToRestore {
        state = Map.copyOf(state);
    }

    MemberToRestore(String host, Member member, Map<String, String> state, StoredData data) {
        this(host, member, state, data, PathFacts.NONE, Optional.empty());
    }

    /** @param minor the snapshot's version. If the host has only kept that, the member is described as it will be with it */
    static MemberToRestore on(HostAccess host, MemberDiscovery discovery, String unit, Optional<MinorVersion> minor)
            throws Failure, InterruptedException {
        Member found = discovery.on(host, unit);
        Optional<Member> kept = minor.flatMap(wanted -> KeptVersion.putBack(found, wanted));
        Member member = kept.orElse(found);
        Optional<String> directory = member.hostPath("data-dir");
        Map<String, String> state = new HashMap<>();
        kept.flatMap(_ -> found.installedMinor())
                .ifPresent(installed -> state.put("other_minor", installed.toString()));
        PathFacts paths = PathFacts.NONE;
        if (directory.isPresent()) {
            SafetyQuery progress = SafetyQuery.of(
                    "the etcd data directory",
                    ScriptFactory.text(MemberToRestore.class, "look.sh"),
                    directory.get(),
                    RestoreTool.find(member).orElse(""),
                    walDir(member));
            SafetyQuery places = PathFacts.query(
                    List.of(),
                    Placement.ofRestore(directory.get(), walDir(member), 0).directories());
            host.prefetch(List.of(progress.script(), places.script()), List.of());
            state.putAll(NameValueParser.pairs(progress.lines(host)));
            paths = PathFacts.parse(places.output(host));
        }
        Optional<ImageRestoreTool> imageTool = ImageRestoreTool.of(member);
        if (imageTool.isPresent() && imageTool.get().isAvailable(host)) {
            state.put("image_tool", "yes");
        }
        return new MemberToRestore(
                host.name(),
                member,
                state,
                directory.isEmpty() ? StoredData.NONE : StoredData.read(host, directory.get(), state),
                paths,
                Optional.empty());
    }

    /** The minor version that is installed in the place of the snapshot's, which the host has kept. */
    Optional<String> otherMinor() {
        return Optional.ofNullable(state.get("other_minor"));
    }

    /** The restore tool, as the plan names it. */
    String tool() {
        return ImageRestoreTool.of(member)
                .map(tool -> "that of the image " + tool.image())
                .or(() -> RestoreTool.find(member))
                .orElseThrow();
    }

    String dataDir() {
        return member.hostPath("data-dir").orElseThrow();
    }

    String database() {
        return dataDir() + "/member/snap/db";
    }

    long databaseSize() {
        return Long.parseLong(state.getOrDefault("db_size", "0"));
    }

    /** The directory with the segments of its WAL, whether or not that is inside the data directory. */
    String segmentDirectory() {
        return walDir().isEmpty() ? dataDir() + "/member/wal" : walDir();
    }

    /** Returns its {@code quota-backend-bytes}; empty if it has none, or if the option is not a number. */
    OptionalLong quota() {
        String written = member.option("quota-backend-bytes").orElse("0");
        if (!written.matches("\\d{1,18}")) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Long.parseLong(written) == 0 ? DEFAULT_QUOTA : Long.parseLong(written));
    }

    /** Whether it would stay down after a reboot. */
    boolean isDisabled() {
        return member.deployment().state().enablement() == Deployment.Enablement.DISABLED;
    }

    /** Whether that is because of its own unit, as after its removal from the cluster. */
    boolean hasDisabledUnit() {
        return isDisabled() && member.deployment().unit().isPresent();
    }

    /** The variables that the scripts in its staging directory need. */
    Map<String, String> scriptVariables() {
        return Map.of(
                "unit", member.accountUnit(),
                "wal_dir", walDir(),
                "image_id",
                        member.container()
                                .filter(container -> container.lifecycle() != MemberContainer.Lifecycle.RECREATED)
                                .map(container -> container.current().imageId())
                                .orElse(""));
    }

    /** The directory in which the restored data is staged before it is renamed into place. */
    String stagingDirectory() {
        return dataDir() + "/restoring";
    }

    String unit() {
        return member.unit();
    }

    /** The units that stop together with the member's unit. */
    List<String> dependents() {
        return member.dependents();
    }

    /** Returns the WAL directory; empty if the WAL is inside the data directory. */
    String walDir() {
        return walDir(member);
    }

    private static String walDir(Member member) {
        return member.hostPath("wal-dir")
                .filter(wal -> !wal.startsWith(member.hostPath("data-dir").orElse("") + "/member/"))
                .orElse("");
    }

    String name() {
        // A wrapper or an entrypoint may pass a name that no file shows.
        return member.option("name")
                .filter(ConfigSetting::isLiteral)
                .or(() -> listed().map(ListedMember::name)
                        .filter(_ -> parseError().isPresent()))
                .or(() -> member.option("name"))
                .orElse("default");
    }

    /** Its entry in the member list of its own data. */
    Optional<ListedMember> listed() {
        return data.members().stream()
                .filter(listed -> data.member().equals(Optional.of(listed.id())))
                .findFirst();
    }

    /** Its peer URLs in the restored cluster, separated by commas. */
    String peerUrls() {
        return peer.map(PeerUrlChoice.Result::urls).orElseGet(() -> String.join(",", configuredPeerUrls()));
    }

    /** Whether it is known to listen at its peer URLs. */
    boolean hasVerifiedPeerUrls() {
        return peer.map(PeerUrlChoice.Result::verified).orElse(true);
    }

    List<String> configuredPeerUrls() {
        return urls(member.option("initial-advertise-peer-urls").orElse(DEFAULT_PEER_URL));
    }

    List<String> listenPeerUrls() {
        // The images whose entrypoint sets the listeners use all addresses.
        return urls(member.option("listen-peer-urls")
                .orElse(parseError().isPresent() ? "http://0.0.0.0:2380,https://0.0.0.0:2380" : DEFAULT_PEER_URL));
    }

    private static List<String> urls(String option) {
        return Stream.of(option.split(",", -1)).map(String::strip).toList();
    }

    MemberToRestore with(PeerUrlChoice.Result chosen) {
        return new MemberToRestore(host, member, state, data, paths, Optional.of(chosen));
    }

    /** Returns this member with the peer URLs that its name has in an {@code --initial-cluster}; empty if it has none. */
    Optional<MemberToRestore> in(String initialCluster) {
        return Optional.ofNullable(InitialCluster.peerUrls(initialCluster).get(name()))
                .map(urls -> with(new PeerUrlChoice.Result(String.join(",", urls), true, Optional.empty())));
    }

    /** Why its options may be incomplete. */
    private Optional<String> parseError() {
        return minor().flatMap(minor -> member.config(minor).parseError());
    }

    /** Whether all its advertised peer URLs are local, and so unreachable from other hosts. */
    boolean isOnlyLocal() {
        return Stream.of(peerUrls().split(",", -1)).allMatch(Endpoint::isLocalUrl);
    }

    /** The member's {@code --initial-cluster} entries: one {@code name=url} per peer URL. */
    String inCluster() {
        return name() + "=" + peerUrls().replace(",", "," + name() + "=");
    }

    /** The owner in the unit. It identifies the staging act in saved plans; the scripts ask systemd. */
    String owner() {
        String user = member.serviceSettings().user();
        return user.isEmpty() ? "root" : user + ":" + member.serviceSettings().group();
    }

    /**
     * The token of the member's latest restore; empty if it has no restored data. Staged data is newer than live data,
     * which keeps its token forever.
     */
    Optional<RestoreToken> token() {
        return token("ready").or(() -> token("live"));
    }

    /** The token of the restore that has replaced its data, or was cut off while it did. */
    Optional<RestoreToken> replacingToken() {
        return state.containsKey("replacing") ? token("ready") : token("live");
    }

    /** Whether its data descends from a restore on this host. */
    boolean isFromRestore() {
        return token("live").isPresent();
    }

    /** The bump of that restore; 0 if there was none. */
    long liveBump() {
        return token("live").flatMap(this::bumpOf).orElse(0L);
    }

    /** The revision at which that restore has started the cluster; empty if it was not recorded. */
    Optional<Long> restoredRevision() {
        return Optional.ofNullable(state.get("live_revision"))
                .filter(text -> text.matches("\\d{1,19}"))
                .map(Long::parseLong);
    }

    /** Whether the member's live or staged data belongs to this restore. */
    boolean hasDataOf(RestoreToken token) {
        return isRestored(token.text()) || isPrepared(token.text());
    }

    private Optional<RestoreToken> token(String name) {
        return Optional.ofNullable(state.get(name)).filter(t -> !t.isEmpty()).map(RestoreToken::new);
    }

    boolean isPrepared(String token) {
        return token.equals(state.get("ready"));
    }

    /** Returns this member with the restored data staged. */
    MemberToRestore prepared(String token) {
        Map<String, String> updated = new HashMap<>(state);
        updated.put("ready", token);
        return new MemberToRestore(host, member, updated, data, paths, peer);
    }

    /** Returns this member with the restored data in use. */
    MemberToRestore restored(String token) {
        Map<String, String> updated = new HashMap<>(state);
        updated.put("live", token);
        return new MemberToRestore(host, member, updated, data, paths, peer);
    }

    /** Returns the revision bump that was applied to the member's live or staged data with this restore token. */
    Optional<Long> bumpOf(RestoreToken token) {
        return Stream.of("live", "ready")
                .filter(kind -> token.text().equals(state.get(kind)))
                .findFirst()
                .map(kind -> state.getOrDefault(kind + "_bump", ""))
                // Earlier releases did not record the bump, and always used the same value.
                .map(bump -> !bump.isEmpty() ? Long.parseLong(bump) : canBumpRevision() ? RevisionBump.STEP : 0);
    }

    /** Whether a restore has replaced this member's data but not yet that of {@code other}. */
    boolean awaits(MemberToRestore other) {
        if (state.containsKey("replacing")
                && token("ready").filter(other::hasDataOf).isPresent()) {
            return true; // its separate WAL directory is replaced already
        }
        return token("live")
                .filter(live -> other.isPrepared(live.text())
                        || (other.data.cluster().filter(data::descendsFrom).isPresent()
                                && data.members().stream()
                                        .anyMatch(listed ->
                                                listed.peerUrls().stream().anyMatch(other::hasPeerUrl))))
                .isPresent();
    }

    boolean hasPeerUrl(String url) {
        return urls(peerUrls()).contains(url)
                || listed().filter(listed -> listed.peerUrls().contains(url)).isPresent();
    }

    boolean hasData() {
        return state.containsKey("data");
    }

    /** The directory that keeps the previous data; empty if there was none. */
    Optional<String> kept() {
        return Optional.ofNullable(state.get("kept"));
    }

    boolean isRestored(String token) {
        return token.equals(state.get("live"));
    }

    /** Whether etcd has run with the data of this restore. */
    boolean wasStarted(RestoreToken token) {
        return isRestored(token.text()) && state.containsKey("started");
    }

    /** Whether the restore tool supports {@code --bump-revision}. */
    boolean canBumpRevision() {
        return ImageRestoreTool.of(member)
                .map(ImageRestoreTool::canBumpRevision)
                .orElse(state.containsKey("bumps"));
    }

    boolean isRunning() {
        return member.process().isPresent()
                || member.activity().isChanging()
                // A unit counts as started before its container is.
                || (member.deployment() instanceof Deployment.Container && member.activity() == Activity.RUNNING);
    }

    /** Returns why no snapshot can be restored on this host. */
    Optional<ClusterProblem> blocker() {
        boolean hasImage = member.isContained();
        Optional<ClusterProblem> ofImage = hasImage ? imageBlocker() : Optional.empty();
        if (ofImage.isPresent()) {
            return ofImage;
        }
        if (!member.isDeployed() || member.installed().isEmpty()) {
            String parking = member.deployment() instanceof Deployment.Absent absent
                    ? absent.parking().orElse("")
                    : "";
            String find = parking.isEmpty()
                    ? "if its unit or container has another name, set etcd_unit"
                    : "if you have moved its static pod's manifest away, put it where the kubelet ignores it and Rappel finds it: mkdir -p %1$s && mv etcd.yaml %1$s/"
                            .formatted(parking);
            return problem(
                    "etcd is not installed",
                    "%s. Otherwise exclude such hosts, for example with -l 'etcd,!%s', and add them afterwards: etcd-replace-member.yml"
                            .formatted(find, host));
        }
        Optional<HostProblem> refusal = member.supervisor().refusal(member);
        if (refusal.isPresent()) {
            return problem(refusal.get().what(), refusal.get().help());
        }
        if (!hasImage && RestoreTool.find(member).isEmpty()) {
            return problem(
                    "etcdutl %s is required to restore the snapshot, but is not installed"
                            .formatted(minor().orElseThrow()),
                    "copy etcdutl (etcdctl before 3.5) from the matching release archive into the directory of the etcd binary");
        }
        boolean known =
                member.option("data-dir").filter(path -> path.startsWith("/")).isPresent()
                        && ConfigSetting.isLiteral(name())
                        && Stream.of("data-dir", "wal-dir")
                                .flatMap(option -> member.option(option).stream())
                                .allMatch(ConfigSetting::isLiteral)
                        // An entrypoint may ignore the data directory that it is given, so etcd must have used this
                        // one.
                        && (member.container().isEmpty() || parseError().isEmpty() || hasData() || token().isPresent());
        if (!known) {
            return parseError()
                    .flatMap(why -> problem(
                            why,
                            "write its name, data-dir and any wal-dir as literal values in a readable configuration"))
                    .or(() -> problem(
                            "its configuration has no absolute data directory", "set data-dir to an absolute path"));
        }
        return member.hostPath("wal-dir")
                .filter(wal -> walDir().isEmpty() && !wal.matches(".*/member/wal/?"))
                .flatMap(wal -> problem(
                        "its wal-dir " + wal + " is in the directory that the restore replaces",
                        "remove wal-dir, or set it to a directory outside of " + dataDir() + "/member"));
    }

    private Optional<ClusterProblem> imageBlocker() {
        Optional<HostProblem> refusal = member.supervisor().refusal(member);
        if (refusal.isPresent()) {
            return problem(refusal.get().what(), refusal.get().help());
        }
        String definition = member.pod().map(Deployment.Pod::manifest).orElse(member.displayName());
        if (minor().isEmpty()) {
            return problem(
                    "the etcd version of the image of %s is unknown".formatted(definition),
                    "add the version's tag to the image name");
        }
        for (String option : List.of("data-dir", "wal-dir")) {
            if (member.option(option).isPresent() && member.hostPath(option).isEmpty()) {
                return problem(
                        "its %s is not known to be on a %s"
                                .formatted(
                                        option,
                                        member.deployment() instanceof Deployment.Pod
                                                ? "hostPath volume"
                                                : "mount of the host"),
                        "mount a directory of the host there, in " + definition);
            }
        }
        if (state.containsKey("image_tool")) {
            return Optional.empty();
        }
        ImageRestoreTool tool = ImageRestoreTool.of(member).orElseThrow();
        return tool.engine().isPresent()
                ? problem(
                        "the image " + tool.image() + " is not on the host",
                        "pull it: " + tool.engine().get() + " pull " + tool.image())
                : problem(
                        "etcdutl %s is required to restore the snapshot, but the pod is not running and ctr does not find its image"
                                .formatted(minor().orElseThrow()),
                        "pull the image, or copy etcdutl from the matching release archive to /usr/local/bin");
    }

    private Optional<MinorVersion> minor() {
        return member.installedMinor();
    }

    /** Returns why this snapshot cannot be restored on this host. */
    Optional<ClusterProblem> blocker(SnapshotSummary snapshot, RestoreToken token) {
        long bytes = snapshot.content().size();
        Optional<ClusterProblem> found = blocker();
        if (found.isPresent()) {
            return found;
        }
        MinorVersion here = minor().orElseThrow();
        Optional<MinorVersion> other = snapshot.minor()
                .filter(taken -> !taken.equals(here))
                .or(() -> snapshot.backend().storage().filter(format -> isTooNew(format, here)));
        if (other.isPresent()) {
            return problem(
                    "etcd %s is installed, but the snapshot is from %s".formatted(here, other.get()),
                    "install etcd %s on the host, and change the version after the restore".formatted(other.get()));
        }
        Placement placement = Placement.ofRestore(dataDir(), walDir(), bytes * COPIES);
        return (hasDataOf(token) ? placement.withoutSpace() : placement)
                .obstacles(paths).stream()
                        .findFirst()
                        .flatMap(obstacle -> problem(
                                obstacle.problem().what(), obstacle.problem().help()));
    }

    /** Whether etcd exits on data of this storage version. Releases without storage versions start regardless. */
    private static boolean isTooNew(MinorVersion data, MinorVersion etcd) {
        return EtcdVersions.STORAGE_VERSION.includes(etcd) && data.compareTo(etcd) > 0;
    }

    private Optional<ClusterProblem> problem(String seen, String help) {
        return Optional.of(new ClusterProblem(host, seen, help));
    }
}
