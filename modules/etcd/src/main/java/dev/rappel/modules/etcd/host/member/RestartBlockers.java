package dev.rappel.modules.etcd.host.member;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.PendingDowngradeProbe;
import dev.rappel.modules.etcd.cluster.ProcessOptionsReader;
import dev.rappel.modules.etcd.config.ConfigTranslator;
import dev.rappel.modules.etcd.config.FileValueCheck;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.DataDirectory;
import dev.rappel.modules.etcd.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds reasons why a member would fail to start, or lose its data or identity, after a restart.
 */
public final class RestartBlockers {

    /**
     * The minimum free disk space. etcd 3.7.1 starts with half this amount, but fails with "no space left on device"
     * on a full disk.
     */
    private static final long MIN_FREE_BYTES = 1 << 20;

    private static final MinorVersion OLDEST = new MinorVersion(3, 4);
    private static final MinorVersion NEEDS_MAPPING = new MinorVersion(3, 6);

    private RestartBlockers() {}

    /**
     * Returns the blockers in the configuration. Performs no I/O.
     *
     * @param config the configuration on disk
     */
    static Stream<HostProblem> blockers(DiscoveredMember member, MemberConfig config) {
        return Stream.concat(
                Stream.of(newCluster(config), changedDataDirectory(member, config))
                        .flatMap(Optional::stream),
                minor(member).map(minor -> rejectedBy(minor, config)).orElseGet(() -> OptionConflicts.of(config)));
    }

    /** Returns the options that etcd rejects at startup, whatever its data. Performs no I/O. */
    public static Stream<HostProblem> rejectedOptions(DiscoveredMember member) {
        return minor(member).stream().flatMap(minor -> rejectedBy(minor, member.config(minor)));
    }

    /** Returns the reasons why a minor version would exit with this configuration. Performs no I/O. */
    static Stream<HostProblem> rejectedBy(MinorVersion minor, MemberConfig config) {
        return Stream.concat(
                Stream.of(emptyMapping(minor, config), wrongValue(minor, config))
                        .flatMap(Optional::stream),
                OptionConflicts.of(config, minor));
    }

    /**
     * Returns the first blocker for a start with the binary and configuration on disk. Performs no
     * I/O.
     */
    public static Optional<HostProblem> blocker(DiscoveredMember member) {
        return ContainerImages.ofNextStart(member)
                .or(() -> skippedMinor(member))
                .or(() -> missingCompatibilityFlag(member))
                .or(() -> ofConfig(member))
                .or(() -> diskFull(member));
    }

    /** Returns the first blocker in the configuration alone. */
    public static Optional<HostProblem> ofConfig(DiscoveredMember member) {
        return ContainerDataCheck.ofRestart(member)
                .or(() -> minor(member)
                        .flatMap(m -> blockers(member, member.config(m)).findFirst()));
    }

    /** Runs the installed binary to check that it accepts the configured options. */
    public static Optional<HostProblem> refusal(HostAccess host, DiscoveredMember member)
            throws Failure, InterruptedException {
        Optional<Script> query = refusalQuery(member);
        return query.isEmpty()
                ? Optional.empty()
                : rejection(host.run(query.get()))
                        .map(why -> new HostProblem(
                                Objects.requireNonNull(member.binaries().get("etcd"))
                                                .path() + " rejects its options: " + why,
                                "fix the options; see systemctl cat " + member.unit()));
    }

    /** Returns the script that {@link #refusal} runs. */
    public static Optional<Script> refusalQuery(DiscoveredMember member) {
        return Optional.ofNullable(member.binaries().get("etcd"))
                .flatMap(etcd -> minor(member)
                        .map(minor -> oracle(
                                etcd.path(),
                                ConfigTranslator.translate(member.config(minor), minor, minor)
                                        .flags())));
    }

    /**
     * Returns the error with which an etcd binary rejects these flags; empty if it accepts them.
     */
    public static Optional<String> rejection(HostAccess host, String binary, List<String> flags)
            throws Failure, InterruptedException {
        return rejection(host.run(oracle(binary, flags)));
    }

    private static Script oracle(String binary, List<String> flags) {
        String[] arguments = Stream.concat(Stream.of(binary), flags.stream()).toArray(String[]::new);
        return ScriptFactory.reading(MemberDiscovery.text("oracle.sh"), arguments);
    }

    private static Optional<String> rejection(ScriptResult reply) {
        return reply.ok() ? Optional.empty() : reply.lines().stream().findFirst();
    }

    /**
     * Checks for a downgrade enabled on a 3.5 cluster, which 3.5 does not report. A 3.5 member
     * stopped in that state cannot start again, even after the downgrade is cancelled.
     */
    public static Optional<HostProblem> pending(
            HostAccess host, DiscoveredMember member, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        Optional<MinorVersion> now = member.runningMinor();
        boolean affected = now.equals(Optional.of(OLDEST.next())) && now.equals(minor(member));
        return affected
                        && PendingDowngradeProbe.pending(host, connections, ClusterQuery.at(host, connections))
                                == DowngradeStatus.ON
                ? Optional.of(new HostProblem(
                        "a downgrade is enabled on the cluster, which prevents etcd 3.5 from starting",
                        PendingDowngradeProbe.CANCEL_HELP))
                : Optional.empty();
    }

    /**
     * Checks whether the installed binary would crash on the member's WAL. Skipped if the same
     * minor version is running, since it has already replayed that WAL.
     */
    public static Optional<HostProblem> unreadableLog(HostAccess host, DiscoveredMember member)
            throws Failure, InterruptedException {
        Optional<VersionNumber> next = member.installed();
        boolean minorChanges = member.runningVersion()
                .filter(now -> !next.map(MinorVersion::of).equals(Optional.of(MinorVersion.of(now))))
                .isPresent();
        return minorChanges && next.isPresent() && UnreadableWalEntries.wouldCrash(host, member, next.get())
                ? Optional.of(new HostProblem(
                        next.get().written() + " is installed, which crashes on WAL entries written by 3.5 members",
                        "install 3.7.4 or later; or run "
                                + MinorVersion.of(next.get()).rollbackPlaybook()
                                + ", which works around those entries and restarts the members"))
                : Optional.empty();
    }

    /** Returns the installed minor version; empty if it is unknown or unsupported. */
    public static Optional<MinorVersion> minor(DiscoveredMember member) {
        return member.installedMinor().filter(m -> ConfigTranslator.supports(m, m));
    }

    /** Checks for a full disk: etcd preallocates a WAL file at startup, and exits if it cannot. */
    private static Optional<HostProblem> diskFull(DiscoveredMember member) {
        return minor(member)
                .flatMap(m -> member.dataDirectory(member.config(m)))
                .filter(d -> d.freeBytes() < MIN_FREE_BYTES)
                .map(d -> new HostProblem(
                        "the disk of the data directory " + d.path() + " is full: the member would not start again",
                        "free some disk space first"));
    }

    /**
     * Checks for force-new-cluster left over from a disaster recovery. etcd applies it at every
     * start.
     */
    private static Optional<HostProblem> newCluster(MemberConfig config) {
        return config.setting("force-new-cluster")
                .filter(s -> !s.value().matches("(?i)(0|f|false|n|no|off)?"))
                .map(s -> new HostProblem(
                        s.written()
                                + " ("
                                + s.location().at()
                                + "): this option removes all other members from the cluster at startup",
                        "remove the option; if it is set only in the running process, restart that member manually"));
    }

    private static Optional<HostProblem> wrongValue(MinorVersion minor, MemberConfig config) {
        return FileValueCheck.firstError(config, minor)
                .map(why -> new HostProblem(why + "; etcd would exit at startup", "fix the option, then run again"));
    }

    /**
     * Checks for an empty mapping, on which etcd 3.6 and later exit with "invalid
     * peer-transport-security" (server/embed/config.go, configFromFile).
     */
    private static Optional<HostProblem> emptyMapping(MinorVersion minor, MemberConfig config) {
        return config.setting("peer-transport-security")
                .filter(_ -> minor.compareTo(NEEDS_MAPPING) >= 0)
                .map(s -> new HostProblem(
                        s.location().at() + " is empty, which etcd rejects at startup",
                        "remove the empty section, or add its keys"));
    }

    /**
     * Checks for a changed data directory. A member bootstraps again in an empty one, and a
     * single-member cluster then loses all its data.
     */
    private static Optional<HostProblem> changedDataDirectory(DiscoveredMember member, MemberConfig config) {
        Optional<DataDirectory> open =
                member.data().stream().filter(DataDirectory::isOpen).findFirst();
        Optional<String> next = member.process()
                .filter(_ -> config.parseError().isEmpty())
                .map(p -> p.dataDir(config::value))
                .filter(RestartBlockers::isLiteral);
        return open.isEmpty()
                        || next.isEmpty()
                        || member.dataDirectory(next.get())
                                .filter(DataDirectory::isOpen)
                                .isPresent()
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        "the member's data is in "
                                + open.get().path()
                                + ", but after a restart the member would use "
                                + next.get(),
                        "set its data-dir to " + open.get().path() + "; to move the data, stop the member first"));
    }

    /** Whether a value is free of variables and specifiers, which only systemd can expand. */
    public static boolean isLiteral(String path) {
        return !path.matches(".*[$%].*");
    }

    /**
     * Checks for next-cluster-version-compatible, which etcd 3.4 (3.4.32 and later) needs to start
     * on 3.5 data.
     */
    private static Optional<HostProblem> missingCompatibilityFlag(DiscoveredMember member) {
        Optional<MinorVersion> now = member.runningMinor();
        Optional<VersionNumber> next =
                member.installed().filter(v -> MinorVersion.of(v).equals(OLDEST));
        if (next.isEmpty() || !now.equals(Optional.of(OLDEST.next()))) {
            return Optional.empty();
        }
        boolean compatible = member.config(OLDEST)
                .value("next-cluster-version-compatible")
                .filter(ProcessOptionsReader::isOn)
                .isPresent();
        return compatible
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        "etcd 3.5 is running, but "
                                + next.get().written()
                                + " is installed, which cannot start on 3.5 data without"
                                + " next-cluster-version-compatible",
                        "to downgrade, run etcd-downgrade-3.5-to-3.4.yml; to stay at 3.5, reinstall 3.5: "
                                + OLDEST.next().rollbackPlaybook()));
    }

    /** Checks that the installed version is at most one minor version away from the running one. */
    private static Optional<HostProblem> skippedMinor(DiscoveredMember member) {
        Optional<MinorVersion> now = member.runningMinor();
        Optional<MinorVersion> next = member.installedMinor();
        return now.isEmpty() || next.isEmpty() || next.equals(now) || next.get().isNextTo(now.get())
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        "etcd "
                                + now.get()
                                + " is running, but "
                                + next.get()
                                + " is installed, which cannot start on data written by "
                                + now.get(),
                        "install " + now.get() + " again, and change one minor version at a time"));
    }
}
