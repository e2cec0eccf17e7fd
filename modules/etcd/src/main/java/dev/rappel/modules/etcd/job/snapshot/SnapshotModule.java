package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ControlMachineWrite;
import dev.rappel.engine.module.Gauge;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileWriter;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.cluster.diagnosis.SplitCheck;
import dev.rappel.modules.etcd.cluster.impact.NoticeableStep;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Takes a snapshot of the cluster, verifies it and saves it on the machine that runs rappel. */
public final class SnapshotModule implements LocalFileWriter<SnapshotArguments, SnapshotModule.State> {
    /** The state of this run's snapshot. */
    public sealed interface State {}

    /** @param description what taking it would do */
    private record Pending(String description) implements State {}

    private record Blocked(String why, String help, Change.Lifted lifted) implements State {}

    private record Taken(Value.MapValue result) implements State {}

    public static final ModuleSpec<SnapshotArguments> SPEC =
            ModuleSpec.of("etcd.snapshot", SnapshotArguments.class, """
                    Takes a snapshot from the member on the task's host, or from another voter if that member \
                    is a learner or does not serve, and saves it on the machine that runs rappel, readable only by the \
                    current user. Its hash and pages are verified, and a JSON file next to it records \
                    its job, its cluster's ID and hosts, and how to restore it. It can be copied to a remote with rclone. Only then are older snapshots of the same job and \
                    cluster pruned. No snapshot is taken if the members' data differs. Hosts that run the task \
                    at the same time share one snapshot.\
                    """, """
                    - name: Take a snapshot
                      etcd.snapshot:
                        folder: backups/prod
                        keep: 5
                      become: true
                      run_once: true
                      register: backup
                    """).results(SnapshotResult.outputs());

    private final TestRestore testRestore;
    private final SharedSnapshots shared = new SharedSnapshots();

    public SnapshotModule(TestRestore testRestore) {
        this.testRestore = testRestore;
    }

    @Override
    public ModuleSpec<SnapshotArguments> spec() {
        return SPEC;
    }

    /** A test restore uses a private temporary directory on the host, which it removes. */
    @Override
    public boolean writesOnlyLocally() {
        return true;
    }

    @Override
    public Optional<Path> localOutput(ModuleCall<SnapshotArguments> call) {
        return Optional.of(call.args().directory());
    }

    @Override
    public Optional<SnapshotArguments> redirectOutput(SnapshotArguments args, Path directory) {
        return Optional.of(args.confinedTo(directory));
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<SnapshotArguments> call) {
        Optional<Value.MapValue> taken =
                call.done().filter(done -> !text(done, "path").isEmpty());
        return new ObservationMethod.Direct<>(
                host -> taken.isPresent() ? verify(host, call, taken.get()) : inspect(host, call));
    }

    private static State inspect(HostAccess host, ModuleCall<SnapshotArguments> call) throws InterruptedException {
        try {
            ClusterState cluster = SplitCheck.requireUnsplit(Etcd.of(host, call));
            long size = cluster.answered().stream()
                    .mapToLong(member -> member.status().dbSize())
                    .max()
                    .orElse(0);
            Optional<String> noPlace =
                    SnapshotDirectoryCheck.problem(call.args().folder(), size);
            if (noPlace.isPresent()) {
                return new Blocked(
                        noPlace.get(),
                        "set the task's `folder` to another directory; with the bundled playbooks, use -e etcd_backups=…",
                        Change.Lifted.NEVER);
            }
            return new Pending(new SnapshotJob(host, call).preview(cluster));
        } catch (Failure noSource) {
            // An earlier task may start the members.
            return new Blocked(noSource.getMessage(), noSource.help(), Change.Lifted.BY_ACTS);
        }
    }

    private static State verify(HostAccess host, ModuleCall<SnapshotArguments> call, Value.MapValue result)
            throws InterruptedException {
        Path file = Path.of(text(result, "path"));
        String problem;
        try {
            if (VerifiedSnapshots.of(host).verify(file).sha256().equals(text(result, "sha256"))) {
                return new Taken(result);
            }
            problem = "the file was modified after it was saved";
        } catch (Failure e) {
            problem = e.why();
        }
        return Files.notExists(file)
                        && result.fields().get("revision") instanceof Value.Int revision
                        && new SnapshotJob(host, call).hasSnapshotSince(revision.number())
                ? new Taken(result)
                : new Blocked("the snapshot is corrupt: " + problem, "take another one", Change.Lifted.NEVER);
    }

    private static String text(Value.MapValue fields, String name) {
        return fields.fields().get(name) instanceof Value.Text(String text) ? text : "";
    }

    @Override
    public Change<State> diff(State state, ModuleCall<SnapshotArguments> call) {
        return switch (state) {
            case Taken _ -> new Change.None<>();
            case Blocked blocked -> new Change.Blocked<>(blocked.why(), blocked.help(), blocked.lifted());
            case Pending pending -> {
                Act act = Act.quiet(Act.Kind.CREATE, call.args().folder() + "/", pending.description())
                        .withAddedEffects(List.of(new ControlMachineWrite()));
                yield new Change.Some<>(
                        List.of(call.args().compare() ? NoticeableStep.HASH.mark(act) : act),
                        state,
                        SnapshotResult.placeholder().fields().keySet());
            }
        };
    }

    /**
     * A resumed run takes a new snapshot, because the data and even the version may have changed since the
     * interruption.
     */
    @Override
    public boolean repeatsOnResume() {
        return true;
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<SnapshotArguments> call, Act act)
            throws Failure, InterruptedException {
        SnapshotResult result = new SnapshotJob(host, call).run(shared, testRestore);
        result.notices().notes().forEach(host::reportNote);
        List<Hazard> unaccepted = new ArrayList<>();
        for (Hazard hazard : result.notices().hazards()) {
            if (!call.args().requireComplete()) {
                host.reportNote(hazard.asNote());
            } else if (!host.proceedsDespite(hazard)) {
                unaccepted.add(hazard);
            }
        }
        return result.fields(unaccepted);
    }

    @Override
    public Undo undo(State before, ModuleCall<SnapshotArguments> call, Change.Some<State> change) {
        return new Undo.Nothing(); // keep the snapshot: it is most valuable after a failure
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<SnapshotArguments> call) {
        return state instanceof Taken taken ? taken.result() : SnapshotResult.placeholder();
    }

    @Override
    public List<Gauge.Sample> metrics(Value.MapValue result) {
        return SnapshotMetrics.of(result);
    }
}
