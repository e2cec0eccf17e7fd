package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.Activity;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.DataDirectory;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.start.MemberStart;
import java.util.List;
import java.util.Optional;

/**
 * The binary and the directories with which a member would start from the files that are on its host.
 *
 * @param invocation the unit's InvocationID, which systemd keeps until the next start; empty if there is none
 * @param pid the server process; empty unless the member is up
 * @param running the version of that process
 * @param installed the version that the next start uses; empty if unknown
 * @param readsNextMinor whether it is a 3.4 that is configured to read the data of 3.5
 * @param database the directory of its database, {@code member/snap}; empty if it has none or that is unknown
 * @param wal its WAL directory, likewise
 * @param peer empty if its options are unknown, as in the journals of earlier releases
 */
record MemberCheckpoint(
        String unit,
        String invocation,
        String pid,
        Optional<VersionNumber> running,
        Optional<VersionNumber> installed,
        boolean readsNextMinor,
        Optional<MemberDirectory> database,
        Optional<MemberDirectory> wal,
        Optional<PeerSetup> peer) {
    static final String DATABASE_DIRECTORY = "/member/snap";

    /**
     * Discovery runs the member's binary with the play's privileges, so it is limited to static pods and to units that
     * are meant to run etcd.
     */
    static Optional<Member> discover(HostAccess host, String unit, String configuredUnit)
            throws Failure, InterruptedException {
        return unit.contains("etcd") || HostMembers.isSameUnit(unit, configuredUnit)
                ? Optional.of(new MemberDiscovery(BinaryVersionCache.persistent()).on(host, unit))
                        .filter(found -> found.installed().isPresent())
                : Optional.empty();
    }

    /** Observes a member without contacting it. Of one that cannot be {@linkplain #discover discovered}, only the version is known. */
    static MemberCheckpoint observe(HostAccess host, HostMembers.Server member, String configuredUnit)
            throws Failure, InterruptedException {
        String pid = member.hasProcess() && member.state() == HostMembers.State.ACTIVE
                ? member.pids().getFirst()
                : "";
        Optional<Member> found = discover(host, member.unit(), configuredUnit)
                .filter(one -> member.kind() != HostMembers.Kind.OTHER
                        || one.container().isPresent());
        if (found.isPresent()) {
            return ofDiscovered(host, member.unit(), pid, found.get());
        }
        Optional<VersionNumber> running =
                member.hasProcess() ? versionOf(host, member.pids().getFirst()) : Optional.empty();
        return new MemberCheckpoint(
                member.unit(), "", pid, running, running, false, Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static MemberCheckpoint ofDiscovered(HostAccess host, String unit, String pid, Member member)
            throws Failure, InterruptedException {
        Optional<String> data = dataDirectory(member);
        List<Optional<MemberDirectory>> directories = data.isEmpty()
                ? List.of(Optional.empty(), Optional.empty())
                : MemberDirectory.at(
                        host,
                        data.get() + DATABASE_DIRECTORY,
                        path(member, "wal-dir").orElse(data.get() + "/member/wal"));
        return new MemberCheckpoint(
                unit,
                invocationOf(member),
                pid,
                member.runningVersion(),
                member.installed(),
                readsNextMinor(member),
                directories.getFirst(),
                directories.getLast(),
                PeerSetup.of(member));
    }

    private static Optional<VersionNumber> versionOf(HostAccess host, String pid) throws Failure, InterruptedException {
        String script = ScriptFactory.text(MemberCheckpoint.class, "version.sh");
        return VersionNumber.parse(
                SafetyQuery.of("the version of etcd", script, pid).output(host).strip());
    }

    /** Prefers the directory that the process has open, unless the configuration has changed since its start. */
    private static Optional<String> dataDirectory(Member member) {
        Optional<String> configured = path(member, "data-dir");
        Optional<String> open = member.data().stream()
                .filter(directory -> directory.isOpen() && !(member.deployment() instanceof Deployment.Pod))
                .map(DataDirectory::path)
                .findFirst();
        return member.newer().isEmpty() ? open.or(() -> configured) : configured.or(() -> open);
    }

    private static Optional<String> path(Member member, String option) {
        String workingDirectory = member.serviceSettings().workingDirectory();
        return member.supportedMinor()
                .flatMap(_ -> member.hostPath(option))
                .map(path -> path.startsWith("/") ? path : workingDirectory + "/" + path);
    }

    private static boolean readsNextMinor(Member member) {
        return member.supportedMinor()
                .filter(EtcdVersions.DOWNGRADE_BY_OPTION::includes)
                .flatMap(_ -> member.option("next-cluster-version-compatible"))
                .filter(EtcdOptions::isOn)
                .isPresent();
    }

    Optional<MemberStart.Directories> directories() {
        return database.flatMap(data -> wal.map(log ->
                new MemberStart.Directories(data.path().replaceFirst(DATABASE_DIRECTORY + "$", ""), log.path())));
    }

    boolean isUp() {
        return !pid.isEmpty();
    }

    /** Returns the newest data version that the installed binary can read. */
    Optional<MinorVersion> reads() {
        return installed.map(MinorVersion::of).map(minor -> readsNextMinor ? minor.next() : minor);
    }

    /** Whether the member has neither been restarted since then, nor been changed while it was down. */
    boolean isUntouchedSince(MemberCheckpoint before) {
        return pid.equals(before.pid)
                && (isUp()
                        ? invocation.equals(before.invocation)
                        : installed.equals(before.installed)
                                && database.equals(before.database)
                                && wal.equals(before.wal));
    }

    /** Whether the member has had a start since this checkpoint, or has one queued. One that is stopped again does not count. */
    boolean precedesStartOf(Member now) {
        if (now.process().isEmpty() && !now.isStarting() && now.activity() != Activity.FAILED) {
            return false;
        }
        // A member that was down may only be in the same crash loop, which a rollback need not end.
        return isUp()
                ? !invocation.equals(invocationOf(now))
                        || (invocation.isEmpty()
                                && !now.process()
                                        .map(process -> Long.toString(process.pid()))
                                        .equals(Optional.of(pid)))
                : now.isRunning() && (invocation.isEmpty() || !invocation.equals(invocationOf(now)));
    }

    Value toValue() {
        ResultBuilder value = new ResultBuilder()
                .put("unit", unit)
                .put("invocation", invocation)
                .put("pid", pid)
                .put("reads_next_minor", readsNextMinor);
        running.ifPresent(version -> value.put("running", version));
        installed.ifPresent(version -> value.put("installed", version));
        database.ifPresent(directory -> value.put("database", directory.toValue()));
        wal.ifPresent(directory -> value.put("wal", directory.toValue()));
        peer.ifPresent(setup -> value.put("peer", setup.toValue()));
        return value.fields();
    }

    static MemberCheckpoint of(Value.MapValue value) {
        return new MemberCheckpoint(
                text(value, "unit"),
                text(value, "invocation"),
                text(value, "pid"),
                VersionNumber.parse(text(value, "running")),
                VersionNumber.parse(text(value, "installed")),
                value.fields().get("reads_next_minor") instanceof Value.Bool(boolean truth, var _) && truth,
                directory(value, "database"),
                directory(value, "wal"),
                value.fields().get("peer") instanceof Value.MapValue peer
                        ? Optional.of(PeerSetup.of(peer))
                        : Optional.empty());
    }

    private static Optional<MemberDirectory> directory(Value.MapValue value, String field) {
        return value.fields().get(field) instanceof Value.MapValue directory
                ? Optional.of(MemberDirectory.of(directory))
                : Optional.empty();
    }

    static String text(Value.MapValue value, String field) {
        return value.fields().get(field) instanceof Value.Scalar scalar ? scalar.written() : "";
    }

    private static String invocationOf(Member member) {
        return member.deployment().unit().map(Deployment.Unit::invocation).orElse("");
    }
}
