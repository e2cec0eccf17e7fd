package dev.rappel.modules.etcd.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.host.DiscoveredMember;
import dev.rappel.modules.etcd.host.MemberDiscovery;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A host of the new cluster, as its etcd is configured there; whether that runs does not matter.
 *
 * @param state how far its data is restored, as {@code look.sh} tells it
 */
record MemberToRestore(
        String host, DiscoveredMember member, Map<String, String> state, StoredData data) {
    private static final long KIB = 1024;
    private static final MinorVersion KNOWS_FORMATS = new MinorVersion(3, 6);

    /** The snapshot as it is sent, and what is made of it; the data of now is only renamed. */
    private static final int COPIES = 2;

    MemberToRestore {
        state = Map.copyOf(state);
    }

    static MemberToRestore on(HostAccess host, MemberDiscovery discovery, String unit)
            throws Failure, InterruptedException {
        DiscoveredMember member = discovery.on(host, unit);
        Optional<String> folder = member.option("data-dir");
        Map<String, String> state =
                folder.isEmpty()
                        ? Map.of()
                        : ScriptFactory.answer(
                                host.run(
                                        ScriptFactory.reading(
                                                ScriptFactory.text(
                                                        MemberToRestore.class, "look.sh"),
                                                folder.get(),
                                                RestoreTool.find(member).orElse(""),
                                                walDir(member))),
                                "the data of etcd cannot be looked at");
        return new MemberToRestore(
                host.name(),
                member,
                state,
                folder.isEmpty() ? StoredData.NONE : StoredData.read(host, folder.get(), state));
    }

    String tool() {
        return RestoreTool.find(member).orElseThrow();
    }

    String dataDir() {
        return member.option("data-dir").orElseThrow();
    }

    /** The folder in which its new data is made; a rename brings it to its place. */
    String stagingFolder() {
        return dataDir() + "/restoring";
    }

    String unit() {
        return member.unit();
    }

    /** The units that stop with its own, a line each. */
    List<String> dependents() {
        return member.property("dependents").lines().toList();
    }

    /** The directory of its write-ahead log; empty where that is in the data directory. */
    String walDir() {
        return walDir(member);
    }

    private static String walDir(DiscoveredMember member) {
        return member.option("wal-dir")
                .filter(wal -> !wal.startsWith(member.option("data-dir").orElse("") + "/member/"))
                .orElse("");
    }

    String name() {
        return member.option("name").orElse("default");
    }

    String peerUrls() {
        return member.option("initial-advertise-peer-urls").orElse("");
    }

    /** Whether the address that it gives other members leads nobody to it. */
    boolean isOnlyLocal() {
        return Stream.of(peerUrls().split(",", -1)).allMatch(Endpoint::isLocalUrl);
    }

    /** Whether it makes a cluster of its own with each start, whatever its data says. */
    boolean leavesOthers() {
        return member.option("force-new-cluster")
                .filter(on -> !on.matches("(?i)(0|f|false|n|no|off)?"))
                .isPresent();
    }

    /** The member as {@code --initial-cluster} has it: each of its addresses with its name. */
    String inCluster() {
        return name() + "=" + peerUrls().replace(",", "," + name() + "=");
    }

    /** The owner of a data directory that has to be made. */
    String owner() {
        String user = member.property("User");
        return user.isEmpty() ? "root" : user + ":" + member.property("Group");
    }

    /** The token of the cluster whose data the member has, or will have next; empty for others. */
    Optional<RestoreToken> token() {
        return token("live").or(() -> token("ready"));
    }

    private Optional<RestoreToken> token(String name) {
        return Optional.ofNullable(state.get(name))
                .filter(t -> !t.isEmpty())
                .map(RestoreToken::new);
    }

    boolean isPrepared(String token) {
        return token.equals(state.get("ready"));
    }

    /** The same once its data lies ready. */
    MemberToRestore prepared(String token) {
        Map<String, String> then = new HashMap<>(state);
        then.put("ready", token);
        return new MemberToRestore(host, member, then, data);
    }

    /** The same with the cluster's data in use. */
    MemberToRestore restored(String token) {
        Map<String, String> then = new HashMap<>(state);
        then.put("live", token);
        return new MemberToRestore(host, member, then, data);
    }

    /** The revision bump with which its live or staged data of this token was created. */
    Optional<Long> bumpOf(RestoreToken token) {
        return Stream.of("live", "ready")
                .filter(kind -> token.text().equals(state.get(kind)))
                .findFirst()
                .map(kind -> state.getOrDefault(kind + "_bump", ""))
                // Earlier releases recorded none, and always used the same.
                .map(bump ->
                        !bump.isEmpty()
                                ? Long.parseLong(bump)
                                : canBumpRevision() ? RevisionBump.STEP : 0);
    }

    /** Whether a restore has replaced this member's data and has yet to replace the other's. */
    boolean awaits(MemberToRestore other) {
        if (state.containsKey("replacing")
                && token("ready")
                        .filter(ready ->
                                other.isPrepared(ready.text()) || other.isRestored(ready.text()))
                        .isPresent()) {
            return true; // its separate WAL directory is replaced already
        }
        return token("live")
                .filter(live ->
                        other.isPrepared(live.text())
                                || (other.data
                                                .cluster()
                                                .filter(data.ancestors()::contains)
                                                .isPresent()
                                        && data.members().stream()
                                                .anyMatch(listed ->
                                                        listed.peerUrls().stream()
                                                                .anyMatch(other::hasPeerUrl))))
                .isPresent();
    }

    boolean hasPeerUrl(String url) {
        return List.of(peerUrls().split(",", -1)).contains(url);
    }

    boolean hasData() {
        return state.containsKey("data");
    }

    /** The folder with the data of before; empty where there was none. */
    Optional<String> kept() {
        return Optional.ofNullable(state.get("kept"));
    }

    boolean isRestored(String token) {
        return token.equals(state.get("live"));
    }

    /** Whether etcd has run with the restored data. */
    boolean wasStarted() {
        return state.containsKey("started");
    }

    /** Whether revisions can go on well above those that clients have seen. */
    boolean canBumpRevision() {
        return state.containsKey("bumps");
    }

    boolean isRunning() {
        return member.process().isPresent() || member.property("ActiveState").equals("activating");
    }

    /** The reason why no data can be made for it, whatever the snapshot. */
    Optional<ClusterProblem> hindrance() {
        if (member.isPod()) {
            return problem(
                    "a kubelet runs its etcd, and has the program that restores in an image",
                    "restore it by hand, with the command in the text beside the snapshot");
        }
        if (!member.isUnit() || member.installed().isEmpty()) {
            return problem(
                    "it has no etcd",
                    "leave such hosts out, as with -l 'etcd,!%s', and make members of them afterwards: etcd-replace-member.yml"
                            .formatted(host));
        }
        if (RestoreTool.find(member).isEmpty()) {
            return problem(
                    "it has no etcdutl %s to restore the snapshot with"
                            .formatted(minor().orElseThrow()),
                    "copy etcdutl from the release archive of its etcd into the directory of etcd; before 3.5, etcdctl");
        }
        if (member.option("data-dir").filter(path -> path.startsWith("/")).isEmpty()) {
            return problem(
                    "its configuration does not say where the data is",
                    "set data-dir to an absolute path");
        }
        return peerUrls().isEmpty()
                ? problem(
                        "its configuration does not say where the other members reach it",
                        "set initial-advertise-peer-urls")
                : Optional.empty();
    }

    private Optional<MinorVersion> minor() {
        return member.installed().map(MinorVersion::of);
    }

    /** The reason why it cannot have a snapshot's data. */
    Optional<ClusterProblem> hindrance(SnapshotSummary snapshot) {
        long bytes = snapshot.content().size();
        Optional<ClusterProblem> found = hindrance();
        if (found.isPresent()) {
            return found;
        }
        MinorVersion here = minor().orElseThrow();
        Optional<MinorVersion> other =
                snapshot.minor()
                        .filter(taken -> !taken.equals(here))
                        .or(() ->
                                snapshot.backend()
                                        .storage()
                                        .filter(format -> isTooNew(format, here)));
        if (other.isPresent()) {
            return problem(
                    "it has etcd %s, and the snapshot is of %s".formatted(here, other.get()),
                    "install etcd %s there, and change the version once the cluster is back"
                            .formatted(other.get()));
        }
        long free = Long.parseLong(state.getOrDefault("free", "0")) * KIB;
        return token().isEmpty() && free < bytes * COPIES
                ? problem(
                        "%s are free for its data, and %s are needed beside the present data"
                                .formatted(
                                        QuantityText.size(free), QuantityText.size(bytes * COPIES)),
                        "make room there")
                : Optional.empty();
    }

    /** Whether etcd ends on data of such a format; one that knows of no formats starts. */
    private static boolean isTooNew(MinorVersion data, MinorVersion etcd) {
        return etcd.compareTo(KNOWS_FORMATS) >= 0 && data.compareTo(etcd) > 0;
    }

    private Optional<ClusterProblem> problem(String seen, String help) {
        return Optional.of(new ClusterProblem(host, seen, help));
    }
}
