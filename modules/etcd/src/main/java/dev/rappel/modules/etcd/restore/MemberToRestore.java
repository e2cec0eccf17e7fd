package dev.rappel.modules.etcd.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A host of the new cluster and its etcd configuration, whether or not etcd is running.
 *
 * @param state the progress of its restore, as reported by {@code look.sh}
 */
record MemberToRestore(String host, DiscoveredMember member, Map<String, String> state, StoredData data) {
    private static final long KIB = 1024;
    private static final MinorVersion FIRST_WITH_STORAGE_VERSION = new MinorVersion(3, 6);

    /**
     * The number of copies that need disk space: the uploaded snapshot and the data restored from it. The current
     * data is only renamed.
     */
    private static final int COPIES = 2;

    MemberToRestore {
        state = Map.copyOf(state);
    }

    /** @param minor the snapshot's version. If the host has only kept that, the member is described as it will be with it */
    static MemberToRestore on(HostAccess host, MemberDiscovery discovery, String unit, Optional<MinorVersion> minor)
            throws Failure, InterruptedException {
        DiscoveredMember found = discovery.on(host, unit);
        Optional<DiscoveredMember> kept = minor.flatMap(wanted -> KeptVersion.putBack(found, wanted));
        DiscoveredMember member = kept.orElse(found);
        Optional<String> directory = member.hostPath("data-dir");
        Map<String, String> state = new HashMap<>();
        kept.flatMap(_ -> found.installedMinor())
                .ifPresent(installed -> state.put("other_minor", installed.toString()));
        if (directory.isPresent()) {
            state.putAll(ScriptFactory.parseOutput(
                    host.run(ScriptFactory.reading(
                            ScriptFactory.text(MemberToRestore.class, "look.sh"),
                            directory.get(),
                            RestoreTool.find(member).orElse(""),
                            walDir(member))),
                    "cannot inspect the etcd data directory"));
        }
        Optional<ImageRestoreTool> imageTool = ImageRestoreTool.of(member);
        if (imageTool.isPresent() && imageTool.get().isAvailable(host)) {
            state.put("image_tool", "yes");
        }
        return new MemberToRestore(
                host.name(),
                member,
                state,
                directory.isEmpty() ? StoredData.NONE : StoredData.read(host, directory.get(), state));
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

    /** The directory in which the restored data is staged before it is renamed into place. */
    String stagingDirectory() {
        return dataDir() + "/restoring";
    }

    String unit() {
        return member.unit();
    }

    /** The units that stop together with the member's unit. */
    List<String> dependents() {
        return member.property("dependents").lines().toList();
    }

    /** Returns the WAL directory; empty if the WAL is inside the data directory. */
    String walDir() {
        return walDir(member);
    }

    private static String walDir(DiscoveredMember member) {
        return member.hostPath("wal-dir")
                .filter(wal -> !wal.startsWith(member.hostPath("data-dir").orElse("") + "/member/"))
                .orElse("");
    }

    String name() {
        return member.option("name").orElse("default");
    }

    String peerUrls() {
        return member.option("initial-advertise-peer-urls").orElse("");
    }

    /** Whether it listens on none of the peer ports that it advertises, which works only if something forwards them. */
    boolean listensElsewhere() {
        Set<String> listening = ports(member.option("listen-peer-urls").orElse("http://localhost:2380"));
        return member.container().isEmpty() && Collections.disjoint(listening, ports(peerUrls()));
    }

    private static Set<String> ports(String urls) {
        return Stream.of(urls.split(",", -1))
                .map(url -> url.substring(url.lastIndexOf(':') + 1).strip())
                .collect(Collectors.toSet());
    }

    /** Whether all its advertised peer URLs are local, and so unreachable from other hosts. */
    boolean isOnlyLocal() {
        return Stream.of(peerUrls().split(",", -1)).allMatch(Endpoint::isLocalUrl);
    }

    /**
     * Whether {@code force-new-cluster} is set, so that every start forms a single-member cluster.
     */
    boolean forcesNewCluster() {
        return member.option("force-new-cluster")
                .filter(on -> !on.matches("(?i)(0|f|false|n|no|off)?"))
                .isPresent();
    }

    /** The member's {@code --initial-cluster} entries: one {@code name=url} per peer URL. */
    String inCluster() {
        return name() + "=" + peerUrls().replace(",", "," + name() + "=");
    }

    /** The owner to use if the data directory must be created. */
    String owner() {
        String user = member.property("User");
        return user.isEmpty() ? "root" : user + ":" + member.property("Group");
    }

    /**
     * The token of the member's latest restore; empty if it has no restored data. Staged data is newer than live data,
     * which keeps its token forever.
     */
    Optional<RestoreToken> token() {
        return token("ready").or(() -> token("live"));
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
        return new MemberToRestore(host, member, updated, data);
    }

    /** Returns this member with the restored data in use. */
    MemberToRestore restored(String token) {
        Map<String, String> updated = new HashMap<>(state);
        updated.put("live", token);
        return new MemberToRestore(host, member, updated, data);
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
        return List.of(peerUrls().split(",", -1)).contains(url);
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
                || member.property("ActiveState").matches("activating|deactivating")
                // A unit counts as started before its container is.
                || (member.container().isPresent()
                        && member.property("SubState").equals("running"));
    }

    /** Returns why no snapshot can be restored on this host. */
    Optional<ClusterProblem> blocker() {
        boolean hasImage = member.isPod() || member.container().isPresent();
        Optional<ClusterProblem> ofImage = hasImage ? imageBlocker() : Optional.empty();
        if (ofImage.isPresent()) {
            return ofImage;
        }
        if (!member.isUnit() || member.installed().isEmpty()) {
            return problem(
                    "etcd is not installed",
                    "exclude such hosts, for example with -l 'etcd,!%s', and add them afterwards: etcd-replace-member.yml"
                            .formatted(host));
        }
        if (!hasImage && RestoreTool.find(member).isEmpty()) {
            return problem(
                    "etcdutl %s is required to restore the snapshot, but is not installed"
                            .formatted(minor().orElseThrow()),
                    "copy etcdutl (etcdctl before 3.5) from the matching release archive into the directory of the etcd binary");
        }
        if (member.option("data-dir").filter(path -> path.startsWith("/")).isEmpty()) {
            return member.config(minor().orElseThrow())
                    .parseError()
                    .flatMap(why -> problem(why, "make its configuration readable, or start the member"))
                    .or(() -> problem(
                            "its configuration has no absolute data directory", "set data-dir to an absolute path"));
        }
        return peerUrls().isEmpty()
                ? problem("its configuration has no advertised peer URL", "set initial-advertise-peer-urls")
                : Optional.empty();
    }

    private Optional<ClusterProblem> imageBlocker() {
        Optional<HostProblem> refusal = member.supervisor().refusal(member);
        if (refusal.isPresent()) {
            return problem(refusal.get().what(), refusal.get().help());
        }
        String definition = member.isPod() ? member.property("Manifest") : member.displayName();
        if (minor().isEmpty()) {
            return problem(
                    "the etcd version of the image of %s is unknown".formatted(definition),
                    "add the version's tag to the image name");
        }
        for (String option : List.of("data-dir", "wal-dir")) {
            if (member.option(option).isPresent() && member.hostPath(option).isEmpty()) {
                return problem(
                        "its %s is not known to be on a %s"
                                .formatted(option, member.isPod() ? "hostPath volume" : "mount of the host"),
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
        long free = Long.parseLong(state.getOrDefault("free", "0")) * KIB;
        return !hasDataOf(token) && free < bytes * COPIES
                ? problem(
                        "%s free for its data, but %s needed in addition to the current data"
                                .formatted(QuantityText.size(free), QuantityText.size(bytes * COPIES)),
                        "free up disk space on that host")
                : Optional.empty();
    }

    /**
     * Whether etcd exits on data of this storage version. Releases without storage versions start
     * regardless.
     */
    private static boolean isTooNew(MinorVersion data, MinorVersion etcd) {
        return etcd.compareTo(FIRST_WITH_STORAGE_VERSION) >= 0 && data.compareTo(etcd) > 0;
    }

    private Optional<ClusterProblem> problem(String seen, String help) {
        return Optional.of(new ClusterProblem(host, seen, help));
    }
}
