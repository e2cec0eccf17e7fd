package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.Optional;

/** The {@code etcdctl} commands that a version change takes away from the scripts on the hosts. */
final class RemovedCommands {
    private static final NoteKind REMOVED = new NoteKind("etcd-removed-commands");

    private RemovedCommands() {}

    /** @param to a neighbour of {@code from} */
    static Optional<Note> between(MinorVersion from, MinorVersion to) {
        Optional<String> what = switch (from + " to " + to) {
            case "3.4 to 3.5" -> Optional.of("`migrate`");

            case "3.5 to 3.6" ->
                Optional.of(
                        "`snapshot status`, `snapshot restore` and `defrag --data-dir`, which etcdutl has, and the commands of ETCDCTL_API=2;"
                                + " `etcdctl snapshot status` then exits with 0 for any file");
            case "3.6 to 3.5" -> Optional.of("`downgrade` and `completion`");
            default -> Optional.empty();
        };
        return what.map(
                commands -> REMOVED.of("check the scripts on the hosts: the etcdctl of " + to + " lacks " + commands));
    }
}
