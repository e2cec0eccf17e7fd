package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.job.snapshot.SalvagedSnapshot;
import dev.rappel.modules.etcd.job.snapshot.SnapshotReader;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a restore starts from: the given snapshot, or a survivor. A survivor's data is saved as a snapshot before any host
 * is changed, so that a run that continues the restore finds it after the survivor has been restored itself.
 *
 * @param survivor the member whose data has yet to be saved
 * @param salvaged the file in which an earlier run has saved it
 */
record RestoreSource(SnapshotSummary snapshot, Optional<Survivor> survivor, Optional<Path> salvaged) {
    /** The result that names the saved file. */
    static final String RESULT = "salvaged";

    /** Chooses the source of a call. */
    record Finder(ModuleCall<RestorePreflightArguments> call, SnapshotReader snapshots, SurvivorSearch search) {
        RestoreSource find() throws Failure, InterruptedException {
            RestorePreflightArguments args = call.args();
            if (args.survivors().isEmpty()) {
                return new RestoreSource(given().orElseThrow(), Optional.empty(), Optional.empty());
            }
            Optional<Path> resumed = call.resumedText(RESULT).map(Path::of).filter(Files::isRegularFile);
            if (resumed.isPresent()) {
                return saved(resumed.get());
            }
            Survivor newest = Survivor.newest(search.among(args.survivors()))
                    .orElseThrow(() -> Failure.of(
                                    Failure.Kind.REFUSED, "cannot restore from " + String.join(", ", args.survivors()))
                            .why("its database is missing, damaged or empty")
                            .help("if a restore was interrupted, continue it with `rappel resume`; otherwise name"
                                    + " another host, or set etcd_snapshot instead"));
            return new RestoreSource(newest.asSnapshot(), Optional.of(newest), Optional.empty());
        }

        Optional<SnapshotSummary> given() throws Failure, InterruptedException {
            Optional<String> name = call.args().snapshot();
            return name.isEmpty()
                    ? Optional.empty()
                    : Optional.of(SnapshotArgument.open(
                            snapshots, call, name.get(), call.args().downloadTimeout()));
        }

        /** Returns the source of the restore that has already replaced the data of a requested survivor. */
        Optional<Earlier> ofEarlierRestore() throws Failure, InterruptedException {
            for (String name :
                    call.resumed().isPresent() ? List.<String>of() : call.args().survivors()) {
                Optional<RestoreToken> token =
                        search.memberOn(search.open(name)).replacingToken();
                Optional<Path> file =
                        token.flatMap(each -> SalvagedSnapshot.find(call.args().directory(), each.text()));
                if (file.isPresent()) {
                    return Optional.of(new Earlier(token.orElseThrow(), saved(file.get())));
                }
            }
            return Optional.empty();
        }

        private RestoreSource saved(Path file) throws Failure {
            return new RestoreSource(snapshots.open(file), Optional.empty(), Optional.of(file));
        }
    }

    record Earlier(RestoreToken token, RestoreSource source) {}

    /** Returns where the survivor's data is, or will be, saved; empty for a given snapshot. */
    Optional<Path> file(Path directory, RestoreToken token) {
        return survivor.map(each -> SalvagedSnapshot.fileOf(directory, each.cluster(), token.text()))
                .or(() -> salvaged);
    }

    /** Completes "ends at". */
    String describeEnd() {
        return survivor.map(Survivor::describeEnd).orElse("revision " + snapshot.revision());
    }

    /** The highest revision that the restored data can have before the bump. */
    long maxRevision() {
        return survivor.map(Survivor::maxRevision).orElse(snapshot.revision());
    }
}
