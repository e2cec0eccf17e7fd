package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.UnreadableWalEntries;
import dev.rappel.modules.etcd.member.discovery.V2KeysCheck;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.passwords.PasswordLog;
import dev.rappel.modules.etcd.member.passwords.StoredAuth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The conditions of single steps between minor versions. */
final class MinorStepRules {

    private static final String SNAPSHOT_HELP =
            "first run the task `etcd.raft_snapshot: {version: \"3.4\"}` on the cluster";

    private MinorStepRules() {}

    /** Returns the minor version that the member leaves with this start. */
    private static Optional<MinorVersion> leftMinor(MemberStart start, StartProbe probe)
            throws Failure, InterruptedException {
        return start.minor().isEmpty()
                ? Optional.empty()
                : probe.previousMinor()
                        .filter(from -> !from.equals(start.minor().get()));
    }

    /** Whether the start would replay a matching v2 request from the WAL. */
    static boolean replays(StartProbe probe, String request) throws Failure, InterruptedException {
        Optional<NextData> data = probe.nextData().filter(NextData::hasWal);
        return data.isPresent()
                && UnreadableWalEntries.newest(
                                probe.host(),
                                data.get().directories().wal(),
                                request,
                                data.get().snapshotIndex())
                        > data.get().snapshotIndex();
    }

    /** See {@link V2KeysCheck}. */
    static List<Fault> v2Data(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        Optional<MinorVersion> from =
                start.minor().filter(to -> !EtcdVersions.V2_STORE.includes(to)).isPresent()
                        ? leftMinor(start, probe).filter(EtcdVersions.V2_STORE::includes)
                        : Optional.empty();
        if (from.isEmpty()) {
            return List.of();
        }
        Optional<NextData> data =
                probe.nextData().filter(next -> !next.snapshot().isEmpty());
        boolean found = (data.isPresent()
                        && V2KeysCheck.isInSnapshot(
                                probe.host(),
                                data.get().directories().data(),
                                data.get().snapshot()))
                // The WAL of 3.4 may have been purged by the time that the step from 3.5 begins.
                || (from.get().equals(EtcdVersions.V2_STORE.lastMinor()) && replays(probe, V2KeysCheck.IN_LOG));
        boolean skipped = start.option("v2-deprecation").equals(Optional.of("write-only-skip-check"));
        return found
                ? List.of(
                        skipped && start.occasion() != Occasion.PREFLIGHT
                                ? Fault.advice(V2KeysCheck.PROBLEM)
                                : Fault.harm(V2KeysCheck.PROBLEM))
                : List.of();
    }

    /** See {@link UnreadableWalEntries}. A member that has run the same minor version has replayed that WAL already. */
    static List<Fault> walEntries(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        Optional<VersionNumber> affected = start.version().filter(UnreadableWalEntries::isAffected);
        return affected.isPresent()
                        && leftMinor(start, probe).isPresent()
                        && replays(probe, UnreadableWalEntries.METADATA)
                ? List.of(Fault.harm(new HostProblem(
                        "etcd " + affected.get().written() + " crashes on WAL entries written by 3.5 members",
                        "install 3.7.4 or later; or run "
                                + MinorVersion.of(affected.get()).rollbackPlaybook()
                                + ", which works around those entries and restarts the members")))
                : List.of();
    }

    /** 3.4 does not know the field in which 3.5 logs a password, nor the keys of 3.5 that restrict certificates. */
    static List<Fault> accessControl(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        if (start.minor().filter(EtcdVersions.PLAINTEXT_PASSWORD_LOG::includes).isPresent()
                && probe.nextData().filter(data -> !data.hasWal()).isPresent()) {
            return replayedPasswords(probe);
        }
        if (start.minor()
                        .filter(EtcdVersions.ACCESS_CONTROL_TRANSITION::includes)
                        .isEmpty()
                || leftMinor(start, probe)
                        .filter(EtcdVersions.ACCESS_CONTROL_TRANSITION::includes)
                        .isEmpty()) {
            return List.of();
        }
        boolean down =
                EtcdVersions.PLAINTEXT_PASSWORD_LOG.includes(start.minor().get())
                        && start.occasion() != Occasion.ROLLBACK;
        List<Fault> faults = new ArrayList<>();
        // The database is read, because 3.4 before 3.4.31 crashes when a 3.5 peer is asked for this.
        boolean authenticates = probe.nextDatabase()
                .filter(database -> database.summary().auth())
                .isPresent();
        if (authenticates) {
            faults.add(authentication(start, down));
        }
        Optional<MemberStart.Directories> own = start.directories();
        if (own.isPresent() && hasPasswords(probe, own.get())) {
            if (!authenticates) {
                faults.add(Fault.advice(new HostProblem(
                        "the cluster has users, and a password that is set while 3.4 and 3.5 are mixed becomes an empty one on 3.4",
                        "set none until all members run one version")));
            }
            // An earlier task may write the snapshot.
            if (down
                    && start.certaintyOf(Stream.of(StartInput.CLUSTER)) != StartInput.Certainty.UNKNOWN
                    && PasswordLog.isReplayed(
                            probe.host(), own.get().data(), own.get().wal())) {
                faults.add(Fault.harm(new HostProblem(
                                "a member that joins later would replay the log of 3.5, and give the cluster's users empty passwords",
                                SNAPSHOT_HELP))
                        .restingOn(StartInput.CLUSTER));
            }
        }
        start.config().settings().stream()
                .filter(key -> down
                        && key.name().matches(".*-transport-security\\.allowed-.*")
                        && !key.value().matches("|\\[]"))
                .map(key -> new HostProblem(
                        "etcd 3.4 ignores " + key.location().at() + ", and would accept any certificate of the CA",
                        "configure the member with flags or variables instead of a file"))
                .forEach(problem -> faults.add(Fault.harm(problem).restingOn(StartInput.OPTIONS)));
        return Collections.unmodifiableList(faults);
    }

    private static boolean hasPasswords(StartProbe probe, MemberStart.Directories directories)
            throws Failure, InterruptedException {
        return HostDatabase.read(probe.host(), directories.data() + "/member/snap/db", StoredAuth::read)
                .filter(auth -> !auth.hashes().isEmpty())
                .isPresent();
    }

    private static Fault authentication(MemberStart start, boolean down) {
        String what =
                "authentication is enabled, and a 3.4 member that applies a password from the log of 3.5 stores an empty one";
        if (!start.has(MemberStart.Trait.KEEPS_AUTHENTICATION)) {
            return down
                    ? Fault.harm(new HostProblem(what, KeptAuthentication.CHOICES))
                            .restingOn(StartInput.CLUSTER)
                    : Fault.advice(new HostProblem(what, "set no password while the versions are mixed"));
        }
        boolean compared = Stream.concat(start.version().stream(), start.member().runningVersion().stream())
                .filter(release -> release.parts().size() > 2)
                .allMatch(EtcdVersions.MATCHING_PERMISSION_CHECKS::includes);
        return compared
                ? Fault.harm(KeptAuthentication.RISK).waivedBy(KeptAuthentication.VARIABLE, true)
                : Fault.harm(new HostProblem(
                        "authentication can stay on only with " + KeptAuthentication.RELEASES,
                        "use such releases, or run etcdctl auth disable first"));
    }

    /** Judges the first start of a 3.4 member by its peers in the play; see {@link PasswordLog}. */
    private static List<Fault> replayedPasswords(StartProbe probe) throws Failure, InterruptedException {
        List<HostAccess> others = probe.host().partitionHosts().stream()
                .filter(other -> !other.name().equals(probe.host().name()))
                .toList();
        List<String> unsafe = probe.witness().isEmpty()
                ? List.of()
                : new PasswordLog(new Etcd(probe.host(), probe.connections()))
                        .unsafeHosts(ClusterQuery.of(others, probe.connections(), Wait.BRIEF));
        return unsafe.isEmpty()
                ? List.of()
                : List.of(Fault.harm(new HostProblem(
                                "the new member would replay the log of 3.5 from " + String.join(" or ", unsafe)
                                        + ", and accept empty passwords",
                                SNAPSHOT_HELP))
                        .restingOn(StartInput.CLUSTER));
    }
}
