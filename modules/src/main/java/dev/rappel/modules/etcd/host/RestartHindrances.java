package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.PendingDowngradeProbe;
import dev.rappel.modules.etcd.cluster.ProcessOptionsReader;
import dev.rappel.modules.etcd.config.ConfigTranslator;
import dev.rappel.modules.etcd.config.FileValueCheck;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.host.DiscoveredMember.DataFolder;
import dev.rappel.modules.etcd.host.DiscoveredMember.RunningMember;
import dev.rappel.modules.etcd.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds reasons why a restarted member would not come back as the member that it was. */
final class RestartHindrances {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /**
     * The least free space. With half of it 3.7.1 starts, with nothing it says "no space left on
     * device".
     */
    private static final long LEAST_BYTES = 1 << 20;

    private static final MinorVersion OLDEST = new MinorVersion(3, 4);
    private static final MinorVersion NEEDS_MAPPING = new MinorVersion(3, 6);

    private RestartHindrances() {}

    /**
     * The hindrances in its configuration alone; pure.
     *
     * @param config as it stands on the disk
     */
    static Stream<HostProblem> hindrances(DiscoveredMember member, MemberConfig config) {
        return Stream.concat(
                Stream.of(
                                newCluster(config),
                                otherData(member, config),
                                emptyMapping(member, config),
                                wrongValue(member, config))
                        .flatMap(Optional::stream),
                OptionConflicts.of(config));
    }

    /** The first thing that speaks against a start with what is on the disk now; pure. */
    static Optional<HostProblem> hindrance(DiscoveredMember member) {
        return tooFar(member)
                .or(() -> unprepared(member))
                .or(() -> ofConfig(member))
                .or(() -> full(member));
    }

    /** The same whatever program is put there. */
    static Optional<HostProblem> ofConfig(DiscoveredMember member) {
        return minor(member).flatMap(m -> hindrances(member, member.config(m)).findFirst());
    }

    /** The program's own refusal of its options; it is asked. */
    static Optional<HostProblem> refusal(HostAccess host, DiscoveredMember member)
            throws Failure, InterruptedException {
        DiscoveredMember.Program etcd = member.programs().get("etcd");
        Optional<MinorVersion> minor = minor(member);
        if (etcd == null || minor.isEmpty()) {
            return Optional.empty();
        }
        MemberConfig config = member.config(minor.get());
        return rejection(
                        host,
                        etcd.path(),
                        ConfigTranslator.translate(config, minor.get(), minor.get()).flags())
                .map(why ->
                        new HostProblem(
                                etcd.path() + " rejects its options: " + why,
                                "correct them: systemctl cat " + member.unit()));
    }

    /** The error with which an etcd binary rejects these flags; empty if it parses them. */
    static Optional<String> rejection(HostAccess host, String binary, List<String> flags)
            throws Failure, InterruptedException {
        Value[] arguments = ScriptFactory.values(Stream.concat(Stream.of(binary), flags.stream()));
        ScriptResult reply =
                host.run(
                        Script.of(MemberDiscovery.text("oracle.sh"), DEADLINE, arguments)
                                .having(Script.Impact.NONE));
        return reply.ok() ? Optional.empty() : reply.lines().stream().findFirst();
    }

    /**
     * That a downgrade is enabled on a cluster of 3.5, which tells nobody: a 3.5 that is stopped
     * now does not start again, not even after the downgrade was called off.
     */
    static Optional<HostProblem> pending(
            HostAccess host, DiscoveredMember member, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        Optional<MinorVersion> now =
                member.process().flatMap(RunningMember::version).map(MinorVersion::of);
        boolean concerned = now.equals(Optional.of(OLDEST.next())) && now.equals(minor(member));
        return concerned
                        && PendingDowngradeProbe.pending(
                                        host, connections, ClusterQuery.at(host, connections))
                                == DowngradeStatus.ON
                ? Optional.of(
                        new HostProblem(
                                "a downgrade is enabled on the cluster, and etcd 3.5 does not start"
                                        + " while it is",
                                PendingDowngradeProbe.CALL_OFF))
                : Optional.empty();
    }

    /**
     * That the program which was put there ends on the member's log. Where such a one runs it has
     * started with that log before.
     */
    static Optional<HostProblem> unreadableLog(HostAccess host, DiscoveredMember member)
            throws Failure, InterruptedException {
        Optional<VersionNumber> next = member.installed();
        boolean comes =
                member.process()
                        .flatMap(RunningMember::version)
                        .filter(now ->
                                !next.map(MinorVersion::of)
                                        .equals(Optional.of(MinorVersion.of(now))))
                        .isPresent();
        return comes && next.isPresent() && UnreadableWalEntries.stop(host, member, next.get())
                ? Optional.of(
                        new HostProblem(
                                next.get().written()
                                        + " is installed, which ends on log entries that members of"
                                        + " 3.5 wrote",
                                "install 3.7.4 or later; or let "
                                        + MinorVersion.of(next.get()).playbookBack()
                                        + " leave them behind and restart the members"))
                : Optional.empty();
    }

    /** The version whose rules its configuration is read by; empty where it is not known here. */
    static Optional<MinorVersion> minor(DiscoveredMember member) {
        return member.installed().map(MinorVersion::of).filter(m -> ConfigTranslator.knows(m, m));
    }

    /**
     * The problem of a full disk: when it starts, etcd makes room for its log anew, and ends where
     * there is none.
     */
    private static Optional<HostProblem> full(DiscoveredMember member) {
        return minor(member)
                .flatMap(m -> member.dataFolder(member.config(m)))
                .filter(d -> d.freeBytes() < LEAST_BYTES)
                .map(d ->
                        new HostProblem(
                                "the disk is full at "
                                        + d.path()
                                        + ", where the member has its data: it would not start"
                                        + " again",
                                "free some space there first"));
    }

    /** Left over from a disaster; etcd obeys it at each start, and asks nobody. */
    private static Optional<HostProblem> newCluster(MemberConfig config) {
        return config.setting("force-new-cluster")
                .filter(s -> !s.value().matches("(?i)(0|f|false|n|no|off)?"))
                .map(s ->
                        new HostProblem(
                                s.written()
                                        + " ("
                                        + s.place().at()
                                        + "): with this option the member removes all others"
                                        + " from the cluster when it starts",
                                "remove it; where only the running process still has it, restart"
                                        + " that member by hand"));
    }

    private static Optional<HostProblem> wrongValue(DiscoveredMember member, MemberConfig config) {
        return minor(member)
                .flatMap(m -> FileValueCheck.mistake(config, m))
                .map(why ->
                        new HostProblem(
                                why + "; it would end at once", "correct it, and try again"));
    }

    /**
     * The problem of a mapping of which all keys were taken away: since 3.6 etcd ends with "invalid
     * peer-transport-security" (server/embed/config.go, configFromFile).
     */
    private static Optional<HostProblem> emptyMapping(
            DiscoveredMember member, MemberConfig config) {
        return minor(member)
                .filter(m -> m.compareTo(NEEDS_MAPPING) >= 0)
                .flatMap(_ -> config.setting("peer-transport-security"))
                .map(s ->
                        new HostProblem(
                                s.place().at() + " is empty, and etcd does not start with that",
                                "remove it, or write its keys below it"));
    }

    /**
     * The problem of another data folder: in an empty one a member begins anew, and one that is
     * alone has lost all.
     */
    private static Optional<HostProblem> otherData(DiscoveredMember member, MemberConfig config) {
        Optional<DataFolder> open = member.data().stream().filter(DataFolder::isOpen).findFirst();
        Optional<String> next =
                member.process()
                        .filter(_ -> config.trouble().isEmpty())
                        .map(p -> p.dataDir(config::value))
                        .filter(RestartHindrances::isWhole);
        return open.isEmpty()
                        || next.isEmpty()
                        || member.dataFolder(next.get()).filter(DataFolder::isOpen).isPresent()
                ? Optional.empty()
                : Optional.of(
                        new HostProblem(
                                "the member has its data in "
                                        + open.get().path()
                                        + ", and would be started without it, in "
                                        + next.get(),
                                "set its data-dir to "
                                        + open.get().path()
                                        + "; to move the data, stop the member first"));
    }

    /** Whether a path stands as it is; what its placeholders stand for only systemd can tell. */
    static boolean isWhole(String path) {
        return !path.matches(".*[$%].*");
    }

    /** Only with this option does etcd 3.4, from 3.4.32 on, start on what 3.5 wrote. */
    private static Optional<HostProblem> unprepared(DiscoveredMember member) {
        Optional<MinorVersion> now =
                member.process().flatMap(RunningMember::version).map(MinorVersion::of);
        Optional<VersionNumber> next =
                member.installed().filter(v -> MinorVersion.of(v).equals(OLDEST));
        if (next.isEmpty() || !now.equals(Optional.of(OLDEST.next()))) {
            return Optional.empty();
        }
        boolean told =
                member.config(OLDEST)
                        .value("next-cluster-version-compatible")
                        .filter(ProcessOptionsReader::isOn)
                        .isPresent();
        return told
                ? Optional.empty()
                : Optional.of(
                        new HostProblem(
                                "it runs etcd 3.5, and "
                                        + next.get().written()
                                        + " is installed, which does not start on data of 3.5"
                                        + " without next-cluster-version-compatible",
                                "to go down, run etcd-downgrade-3.5-to-3.4.yml; to stay at 3.5,"
                                        + " install 3.5 again: "
                                        + OLDEST.next().playbookBack()));
    }

    /** Data goes one minor at a time. */
    private static Optional<HostProblem> tooFar(DiscoveredMember member) {
        Optional<MinorVersion> now =
                member.process().flatMap(RunningMember::version).map(MinorVersion::of);
        Optional<MinorVersion> next = member.installed().map(MinorVersion::of);
        return now.isEmpty() || next.isEmpty() || next.equals(now) || next.get().isNextTo(now.get())
                ? Optional.empty()
                : Optional.of(
                        new HostProblem(
                                "it runs etcd "
                                        + now.get()
                                        + ", and "
                                        + next.get()
                                        + " is installed, which does not start on data of "
                                        + now.get(),
                                "install " + now.get() + " again, and go one minor at a time"));
    }
}
