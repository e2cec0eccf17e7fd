package dev.rappel.modules.etcd.member.start;

import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.member.discovery.DataDirectory;
import java.util.Optional;

/**
 * What a member would find in its directories at the next start.
 *
 * @param snapshot the file name of the newest raft snapshot; empty if there is none
 * @param abandoned the directory with the member's database, if the start would not use that database
 */
record NextData(
        MemberStart.Directories directories,
        boolean hasDatabase,
        boolean hasWal,
        String snapshot,
        boolean isSame,
        Optional<String> abandoned) {
    private static final String SCRIPT = ScriptFactory.text(NextData.class, "stores.sh");

    static Optional<SafetyQuery> query(MemberStart start) {
        return start.directories()
                .map(next -> SafetyQuery.of(
                        "the member's directories",
                        SCRIPT,
                        nextRoot(start) + next.data(),
                        nextRoot(start) + next.wal(),
                        previous(start).orElse("")));
    }

    static NextData parse(MemberStart start, String output) {
        KeywordLines lines = KeywordLines.parse(output);
        MemberStart.Directories next = start.directories().orElseThrow();
        return new NextData(
                next,
                lines.first("database").isPresent(),
                lines.first("wal").isPresent(),
                lines.first("snapshot").orElse(""),
                lines.all("previous").contains("same"),
                previous(start).filter(_ -> lines.all("previous").contains("other")));
    }

    /** A unit's next process has the mounts of its present one. Those of a pod or a container are already resolved. */
    private static String nextRoot(MemberStart start) {
        return start.member().isContained() ? "" : processRoot(start);
    }

    private static Optional<String> previous(MemberStart start) {
        return start.previousData().map(path -> switch (start.member().deployment()) {
            case Deployment.Container _ -> path;
            case Deployment.Unit _, Deployment.Pod _, Deployment.Absent _ -> processRoot(start) + path;
        });
    }

    private static String processRoot(MemberStart start) {
        return start.member()
                .process()
                .map(process -> "/proc/" + process.pid() + "/root")
                .orElse("");
    }

    long snapshotIndex() {
        return new DataDirectory(directories.data(), snapshot, 0, 0, 0, false).snapshotIndex();
    }

    /** Whether a restore has written the data, and no member has run on it. It leaves one raft snapshot, of term 1. */
    boolean isFreshlyRestored(StartProbe.Database database) {
        return snapshot.startsWith("0000000000000001-") && database.progress().index() <= snapshotIndex();
    }
}
