package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ControlMachineWrite;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileWriter;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.QueriesExcludedHosts;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.database.BackendProgress;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.BoltTree;
import dev.rappel.modules.etcd.access.database.HostFileStream;
import dev.rappel.modules.etcd.access.database.WalTail;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.job.snapshot.SalvagedSnapshot;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Saves the data of one member as a snapshot, without a quorum. */
public record SalvageModule(MemberDiscovery discovery)
        implements ResultlessModule<SalvageModule.Arguments, Boolean>,
                LocalFileWriter<SalvageModule.Arguments, Boolean> {
    /** Covers both meta pages at the largest page size. Every commit changes one of them. */
    private static final int META_BYTES = 128 << 10;

    private static final int MAX_ATTEMPTS = 3;

    /** Arguments of {@code etcd.salvage}. */
    public record Arguments(
            @Doc("The member's host, which `--limit` may exclude.") @ExampleValue("\"{{restore.survivor}}\"")
            String from,

            @Doc("The file to write, on the machine that runs rappel. If it exists, nothing is done.")
            @ExampleValue("\"{{restore.salvaged}}\"")
            Path dest,

            @Doc("The timeout for applying the writes that only the WAL has.")
            @DefaultFromVariable("etcd_snapshot_timeout")
            @DefaultValue("10m")
            @ExampleValue("30m")
            Duration timeout,

            @FlattenedRecord MemberAccess access)
            implements QueriesExcludedHosts, EtcdArguments {}

    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("etcd.salvage", Arguments.class, """
            Saves a member's data as a snapshot that only the current user can read. The member needs no quorum, \
            may be stopped, and is not changed. If its WAL has entries that its database lacks, the etcd binary of the \
            task's host applies them to a copy, without a network.\
            """, """
            - name: Save the survivor's data
              etcd.salvage:
                from: etcd1
                dest: backups/etcd1.db
              become: true
              run_once: true
            """);

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public Optional<Path> localOutput(ModuleCall<Arguments> call) {
        return Optional.of(call.args().dest());
    }

    @Override
    public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Direct<>(_ -> Files.exists(call.args().dest()));
    }

    @Override
    public Change<Boolean> diff(Boolean isSaved, ModuleCall<Arguments> call) {
        if (isSaved) {
            return new Change.None<>();
        }
        // The file is named after the restore's token, which differs between a plan and its run.
        Act act = Act.quiet(
                        Act.Kind.CREATE,
                        call.args().dest().toAbsolutePath().resolveSibling("") + "/",
                        "a snapshot of the database and the WAL of "
                                + call.args().from())
                .withAddedEffects(List.of(new ControlMachineWrite()));
        return new Change.Some<>(List.of(act), true, Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        Arguments args = call.args();
        SurvivorSearch search = new SurvivorSearch(
                host,
                discovery,
                MemberAccessByHost.of(call),
                call.excludedHosts().get().keySet());
        HostAccess source = search.open(args.from());
        MemberToRestore member = search.memberOn(source);
        if (member.data().backend().isEmpty()) {
            throw unusable(args.from(), "its database is missing or damaged");
        }
        try (SalvagedSnapshot snapshot =
                SalvagedSnapshot.begin(args.dest(), member.data().cluster())) {
            Path database = download(source, member, snapshot);
            Survivor survivor = examine(source, member, snapshot);
            if (!survivor.log().pending().isEmpty()) {
                host.reportProgress("applying the entries that only the WAL has");
                new WalReplay(host, search.memberOn(host), args.timeout())
                        .apply(survivor.log().pending(), database, snapshot);
            }
            long revision = snapshot.read(BackendSummary::read).revision();
            snapshot.publish(
                    new SnapshotSummary.Salvage(args.from(), survivor.log().end()),
                    survivor.cluster(),
                    survivor.version().orElseThrow(() -> unusable(args.from(), "its etcd version is unknown")));
            host.reportOutcome("%s (revision %d) from %s".formatted(args.dest(), revision, args.from()));
        } catch (IOException e) {
            HostFileStream.rethrowCause(e);
            throw Failure.of(Failure.Kind.FAILED, "cannot save the snapshot " + args.dest())
                    .because(e);
        }
        return ModuleCall.nothing();
    }

    private static Path download(HostAccess source, MemberToRestore member, SalvagedSnapshot snapshot)
            throws Failure, InterruptedException, IOException {
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            byte[] before = HostFileStream.read(source, member.database(), 0, META_BYTES);
            Path copy = snapshot.write(new HostFileStream(source, member.database()));
            if (Arrays.equals(before, HostFileStream.read(source, member.database(), 0, META_BYTES))) {
                return copy;
            }
        }
        throw Failure.of(Failure.Kind.FAILED, "cannot copy the database of " + source.name())
                .why("etcd keeps writing to it")
                .help("stop the clients, or that member with `%s`, and resume"
                        .formatted(member.member().supervisor().stopCommand(member.member())));
    }

    /** The WAL is read last, so that it continues the copy of the database. */
    private static Survivor examine(HostAccess source, MemberToRestore member, SalvagedSnapshot snapshot)
            throws Failure, InterruptedException {
        try {
            long applied = snapshot.read(BackendProgress::read).index();
            return new Survivor(
                    member,
                    snapshot.read(BackendSummary::read),
                    snapshot.read(BoltTree::usedLength),
                    WalTail.read(source, member.segmentDirectory(), applied));
        } catch (IOException damaged) {
            throw unusable(source.name(), "its database is damaged: " + damaged.getMessage());
        }
    }

    private static Failure unusable(String host, String why) {
        return Failure.of(Failure.Kind.FAILED, "cannot save the data of " + host)
                .why(why)
                .help("restore from another member, or from a snapshot");
    }

    @Override
    public Undo undo(Boolean before, ModuleCall<Arguments> call, Change.Some<Boolean> change) {
        return new Undo.Nothing(); // It may be the only copy of the data off the hosts.
    }
}
