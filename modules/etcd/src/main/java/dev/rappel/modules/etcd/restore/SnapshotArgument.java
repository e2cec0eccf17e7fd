package dev.rappel.modules.etcd.restore;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;

/** Resolves a task's {@code snapshot} argument to a file. */
final class SnapshotArgument {
    private SnapshotArgument() {}

    static FileContent.Local of(ModuleCall<?> call) {
        if (call.contents().get("snapshot") instanceof FileContent.Local file) {
            return file;
        }
        throw new IllegalArgumentException("`snapshot` is not a file");
    }
}
