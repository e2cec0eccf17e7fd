package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.database.BackendProgress;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.mount.MissingMount;
import dev.rappel.modules.etcd.member.mount.Mounts;
import dev.rappel.modules.etcd.member.start.MemberStart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a member would start with.
 *
 * @param directory its data directory on the host; empty if that is unknown
 * @param revision that of its database; 0 if there is none that can be read
 * @param members the IDs in that database's member list
 * @param unmounted the file systems that should hold the data
 * @param elsewhere the host's other directories with a WAL, if the member's own data is incomplete
 * @param beneath the mount points beneath which its directories have a database or a WAL, in the same case
 */
public record DataEvidence(
        State state,
        String directory,
        long revision,
        Set<Long> members,
        Optional<MinorVersion> version,
        List<MissingMount> unmounted,
        List<String> elsewhere,
        List<String> beneath,
        boolean searchUnfinished) {
    static final DataEvidence UNKNOWN =
            new DataEvidence(State.UNKNOWN, "", 0, Set.of(), Optional.empty(), List.of(), List.of(), List.of(), false);

    private static final String SCRIPT =
            MemberScripts.HIDDEN_DATA_FUNCTIONS + ScriptFactory.text(DataEvidence.class, "find-data.sh");

    enum State {
        PRESENT,
        /** The database or the WAL is missing. */
        MISSING,
        /** The database of a member that is not running cannot be parsed. */
        DAMAGED,
        UNKNOWN
    }

    static DataEvidence read(
            HostAccess host, MemberStart.Directories directories, boolean running, Duration searchTimeout)
            throws Failure, InterruptedException {
        KeywordLines lines = KeywordLines.parse(SafetyQuery.of(
                        "the member's data",
                        SCRIPT,
                        searchTimeout.plusMinutes(1),
                        directories.data(),
                        directories.wal(),
                        Long.toString(Math.max(1, searchTimeout.toSeconds())))
                .output(host));
        var database = HostDatabase.read(
                host,
                databaseIn(directories.data()),
                (source, length) ->
                        Map.entry(BackendSummary.read(source, length), BackendProgress.read(source, length)));
        State state;
        if (lines.all("wal").contains("no")) {
            state = State.MISSING;
        } else if (lines.all("database").contains("no")) {
            state = lines.first("replayable").isPresent() ? State.PRESENT : State.MISSING;
        } else if (database.isPresent()) {
            state = State.PRESENT;
        } else {
            state = running ? State.UNKNOWN : State.DAMAGED;
        }
        // A start without data leaves a database that lists nobody.
        Optional<BackendSummary> summary = database.map(Map.Entry::getKey)
                .filter(stored -> !stored.members().isEmpty());
        return new DataEvidence(
                state,
                directories.data(),
                summary.map(BackendSummary::revision).orElse(0L),
                summary.stream()
                        .flatMap(stored -> stored.members().stream())
                        .map(ListedMember::id)
                        .collect(Collectors.toSet()),
                database.flatMap(stored -> stored.getValue().version()),
                Mounts.above(host, directories.data(), directories.wal())
                        .missing(directories.data(), directories.wal()),
                lines.all("elsewhere"),
                lines.all("beneath").stream().distinct().toList(),
                lines.first("unfinished").isPresent());
    }

    /** Whether the files prove that the member cannot get its data back. */
    boolean isLost() {
        return (state == State.MISSING || state == State.DAMAGED)
                && unmounted.isEmpty()
                && elsewhere.isEmpty()
                && beneath.isEmpty()
                && !searchUnfinished;
    }

    private static String databaseIn(String directory) {
        return directory + "/member/snap/db";
    }
}
