package dev.rappel.modules.etcd.job.restore;

import com.google.protobuf.ByteString;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.BoltTree;
import dev.rappel.modules.etcd.access.database.HostFileStream;
import dev.rappel.modules.etcd.access.database.ProtoFields;
import dev.rappel.modules.etcd.access.database.WalChecksum;
import dev.rappel.modules.etcd.access.database.WalEntry;
import dev.rappel.modules.etcd.access.database.WalRecord;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.job.snapshot.SalvagedSnapshot;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Has etcd itself apply log entries to a copy of a database.
 *
 * <p>The copy is restored as one of two members, of which the other does not exist, so no leader expires a lease
 * meanwhile. The entries are appended to its new WAL as committed ones. A last entry removes the member, upon which etcd
 * writes its database and exits. It has only Unix sockets, and another cluster ID, so it never meets a real peer.
 *
 * <p>{@code --force-new-cluster} would drop the entries whose commit the WAL has not recorded, among them the last
 * acknowledged write of a member that was killed.
 *
 * @param member the one on the host, whose binaries and staging directory are used
 */
record WalReplay(HostAccess host, MemberToRestore member, Duration timeout) {
    private static final String FIRST_SEGMENT = "/data/member/wal/0000000000000000-0000000000000000.wal";
    private static final int CONFIGURATION_CHANGE = 1;
    private static final int REMOVE_NODE = 1;

    /** @param result receives the database with the entries applied */
    void apply(List<WalEntry> entries, Path database, SalvagedSnapshot result)
            throws Failure, InterruptedException, IOException {
        String directory = member.stagingDirectory();
        RestoreScripts scripts = new RestoreScripts(member, timeout);
        run(scripts.createStagingDirectory());
        try {
            upload(database, directory + "/snapshot.db");
            run(scripts.withTool("replay-prepare.sh", List.of()));
            Path segment = Files.createTempFile("rappel-replay", ".wal");
            long memberId;
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(segment))) {
                memberId = extend(new HostFileStream(host, directory + FIRST_SEGMENT), entries, out);
                out.flush();
                upload(segment, directory + FIRST_SEGMENT);
            } finally {
                Files.delete(segment);
            }
            String log = run(scripts.withServer("replay.sh"));
            Path _ = result.write(new HostFileStream(host, directory + "/data/member/snap/db"));
            if (!result.read((source, length) -> hasRemoved(BoltTree.open(source, length), memberId))) {
                throw failure(log);
            }
        } finally {
            var _ = StepRunner.run(host, scripts.removeStagingDirectory());
        }
    }

    /** Entries are applied in order, so the last one vouches for the others. */
    private static boolean hasRemoved(BoltTree database, long memberId) throws IOException {
        return database.value("members_removed", MemberStatus.hex(memberId)).isPresent();
    }

    /**
     * Copies the WAL of a restored member, and appends the entries, the member's removal, and their commit.
     *
     * @return the member's ID
     */
    static long extend(InputStream restored, List<WalEntry> entries, OutputStream out) throws IOException {
        long memberId = 0;
        ProtoFields state = ProtoFields.EMPTY;
        int crc = 0;
        for (Optional<WalRecord> next = WalRecord.read(restored); next.isPresent(); next = WalRecord.read(restored)) {
            WalRecord record = next.get();
            if (record.type() == WalRecord.METADATA) {
                memberId = record.fields().number(1);
            } else if (record.type() == WalRecord.HARD_STATE) {
                state = record.fields();
            }
            crc = record.crc();
            record.writeTo(out);
        }

        long term = state.number(1);
        long index = state.number(3);
        WalChecksum checksum = new WalChecksum(crc);
        for (WalEntry entry : entries) {
            append(WalRecord.ENTRY, entry(0, term, ++index, entry.request()), checksum, out);
        }
        ByteString removal =
                ProtoFields.EMPTY.with(2, REMOVE_NODE).with(3, memberId).toBytes();
        append(WalRecord.ENTRY, entry(CONFIGURATION_CHANGE, term, ++index, removal), checksum, out);
        append(WalRecord.HARD_STATE, state.with(3, index), checksum, out);
        return memberId;
    }

    private static ProtoFields entry(int type, long term, long index, ByteString data) {
        return ProtoFields.EMPTY.with(1, type).with(2, term).with(3, index).with(4, data);
    }

    private static void append(int type, ProtoFields message, WalChecksum checksum, OutputStream out)
            throws IOException {
        ByteString data = message.toBytes();
        new WalRecord(type, checksum.add(data), data).writeTo(out);
    }

    private void upload(Path file, String target) throws Failure, InterruptedException, IOException {
        host.upload(new Upload(
                new FileContent.Local(file, Sha256.of(file), Files.size(file)), target, "600", Optional.empty()));
    }

    /** Returns the step's output. */
    private String run(Step step) throws Failure, InterruptedException {
        ScriptResult reply = StepRunner.run(host, RestoreScripts.with(member.scriptVariables(), step));
        if (!reply.ok()) {
            throw failure(String.join("\n", reply.lastLines()));
        }
        return reply.out();
    }

    private Failure failure(String why) {
        return Failure.of(Failure.Kind.FAILED, "etcd on " + host.name() + " did not apply the entries of the WAL")
                .why(why.strip())
                .help("fix the cause, and resume; or, without those entries, set etcd_snapshot to a copy of the"
                        + " survivor's member/snap/db");
    }
}
