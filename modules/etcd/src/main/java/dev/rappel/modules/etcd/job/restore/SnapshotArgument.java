package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.RemotePath;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.job.snapshot.SnapshotReader;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import java.time.Duration;

/** Opens the file that a task's {@code snapshot} argument names. */
final class SnapshotArgument {
    private SnapshotArgument() {}

    /** @param name the argument as it was given
     * @param timeout for the download of a remote file */
    static SnapshotSummary open(SnapshotReader reader, ModuleCall<?> call, String name, Duration timeout)
            throws Failure, InterruptedException {
        return call.contents().get("snapshot") instanceof FileContent.Local file
                ? reader.open(file)
                : reader.open(RemotePath.parse(name).orElseThrow(), timeout);
    }
}
