package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileWriter;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes a snapshot of the cluster, verifies it and saves it on the machine that runs rappel. */
public final class SnapshotModule implements LocalFileWriter<SnapshotArguments, SnapshotModule.State> {
    /**
     * The state of this run's snapshot.
     *
     * @param taken the snapshot's result fields; empty until the snapshot is taken
     * @param error the verification error, if any
     * @param noPlace the reason that the snapshot cannot be saved in the directory, if any; checked only before it is
     *     taken
     */
    public record State(Optional<Value.MapValue> taken, Optional<String> error, Optional<String> noPlace) {}

    public static final ModuleSpec<SnapshotArguments> SPEC = ModuleSpec.of(
                    "etcd.snapshot", SnapshotArguments.class, """
                    Takes a snapshot from the member on the task's host, or from a voter if that member \
                    is a learner, and saves it on the machine that runs rappel, readable only by the \
                    current user. Its hash and pages are verified, and a JSON file next to it records \
                    its origin and how to restore it. No snapshot is taken if the members' data differs.\
                    """, """
                    - name: Take a snapshot
                      etcd.snapshot:
                        folder: backups/prod
                        keep: 5
                      become: true
                      run_once: true
                      register: backup
                    """)
            .results(
                    new DeclaredOutput("path", ValueType.Simple.TEXT, "The path of the snapshot file."),
                    new DeclaredOutput("sha256", ValueType.Simple.TEXT, "The SHA-256 of the database in the file."),
                    new DeclaredOutput("size", ValueType.Simple.WHOLE, "The file size in bytes."),
                    new DeclaredOutput(
                            "revision",
                            ValueType.Simple.WHOLE,
                            "The snapshot contains all writes up to this revision."));

    @Override
    public ModuleSpec<SnapshotArguments> spec() {
        return SPEC;
    }

    @Override
    public Optional<Path> localOutput(ModuleCall<SnapshotArguments> call) {
        return Optional.of(call.args().folder().toAbsolutePath().normalize());
    }

    @Override
    public Optional<SnapshotArguments> redirectOutput(SnapshotArguments args, Path directory) {
        return Optional.of(
                new SnapshotArguments(directory, args.keep(), args.timeout(), args.hashTimeout(), args.access()));
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<SnapshotArguments> call) {
        Optional<Value.MapValue> taken = call.done().filter(d -> d.fields().get("path") instanceof Value.Text);
        if (taken.isEmpty()) {
            return new ObservationMethod.Direct<>(host -> {
                Optional<String> noPlace =
                        SnapshotDirectoryCheck.problem(call.args().folder(), size(host, call));
                return new State(Optional.empty(), Optional.empty(), noPlace);
            });
        }
        return new ObservationMethod.Direct<>(host -> {
            Path file = Path.of(text(taken.get(), "path"));
            try {
                boolean same = SnapshotFile.verified(file).sha256().equals(text(taken.get(), "sha256"));
                return new State(
                        taken,
                        same ? Optional.empty() : Optional.of("the file was modified after it was saved"),
                        Optional.empty());
            } catch (Failure e) {
                return new State(taken, Optional.of(e.why()), Optional.empty());
            }
        });
    }

    /** Returns the database size, or 0 if the member does not respond. Other checks report unresponsive members. */
    private static long size(HostAccess host, ModuleCall<SnapshotArguments> call) throws InterruptedException {
        try (EtcdClient rpc = MemberConnector.open(host, call.args().access())) {
            return rpc.status().dbSize();
        } catch (Failure e) {
            return 0;
        }
    }

    private static String text(Value.MapValue fields, String name) {
        return fields.fields().get(name) instanceof Value.Text(String text) ? text : "";
    }

    @Override
    public Change<State> diff(State state, ModuleCall<SnapshotArguments> call) {
        if (state.noPlace.isPresent()) {
            return new Change.Blocked<>(
                    state.noPlace.get(),
                    "set the task's `folder` to another directory; with the bundled playbooks, use -e etcd_backups=…");
        } else if (state.error.isPresent()) {
            return new Change.Blocked<>("the snapshot is corrupt: " + state.error.get(), "take another one");
        } else if (state.taken.isPresent()) {
            return new Change.None<>();
        }
        return new Change.Some<>(
                List.of(Act.quiet(
                        Act.Kind.CREATE,
                        call.args().folder() + "/",
                        "a verified snapshot"
                                + (call.args().keep() > 0
                                        ? ", keeping the newest " + call.args().keep() + " of this cluster and version"
                                        : ""))),
                state,
                Set.of("path", "sha256", "size", "revision"));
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
        return new SnapshotDownload(host, call).run();
    }

    @Override
    public Undo undo(State before, ModuleCall<SnapshotArguments> call, Change.Some<State> change) {
        return new Undo.Nothing(); // keep the snapshot: it is most valuable after a failure
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<SnapshotArguments> call) {
        return state.taken.orElseGet(() -> new ResultBuilder()
                .put("path", "")
                .put("sha256", "")
                .put("size", 0)
                .put("revision", 0)
                .fields());
    }
}
