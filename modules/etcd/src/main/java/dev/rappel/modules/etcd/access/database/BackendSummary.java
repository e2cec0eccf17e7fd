package dev.rappel.modules.etcd.access.database;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The cluster metadata stored in an etcd database (server/storage/schema in etcd's source).
 *
 * @param lastKeyRevision the revision of the newest key, to which {@code --bump-revision} adds
 * @param revision the revision at which a member starts with this database; higher than that of the
 *     newest key once a compaction has removed the latest deletions
 * @param storage the storage version; empty before 3.6
 * @param auth whether authentication is enabled
 * @param authRevision rises with each change of a user or a role, which the other revisions do not
 * @param downgrade the target version of an enabled downgrade
 */
public record BackendSummary(
        long lastKeyRevision,
        long revision,
        Optional<MinorVersion> storage,
        List<ListedMember> members,
        List<MemberAlarm> alarms,
        boolean auth,
        long authRevision,
        Optional<String> downgrade) {
    /** Random access to a database file. */
    @FunctionalInterface
    public interface Source {
        /** Returns exactly {@code length} bytes. */
        byte[] read(long offset, int length) throws IOException;
    }

    public BackendSummary {
        members = List.copyOf(members);
        alarms = List.copyOf(alarms);
    }

    /** Reads the summary. Only a few pages are read, regardless of the database's size. */
    public static BackendSummary read(Source source, long length) throws IOException {
        try {
            BoltTree tree = BoltTree.open(source, length);
            long lastKey = revision(tree.lastKey("key"));
            long compacted = Math.max(
                    revision(tree.value("meta", "scheduledCompactRev")),
                    revision(tree.value("meta", "finishedCompactRev")));
            List<ListedMember> members = new ArrayList<>();
            tree.forEach("members", (_, json) -> members.add(member(json)));
            List<MemberAlarm> alarms = new ArrayList<>();
            tree.forEach("alarm", (key, _) -> alarms.add(MemberAlarm.parse(key)));
            return new BackendSummary(
                    lastKey,
                    Math.max(lastKey, compacted),
                    tree.value("meta", "storageVersion")
                            .flatMap(text -> MinorVersion.parse(new String(text, StandardCharsets.US_ASCII))),
                    members,
                    alarms,
                    isAuthEnabled(tree),
                    revision(tree.value("auth", "authRevision")),
                    downgrade(tree));
        } catch (IndexOutOfBoundsException | BufferUnderflowException | JacksonException e) {
            throw new IOException("a page is corrupt", e);
        }
    }

    /**
     * Decodes the main revision, which a stored revision holds as a big-endian number in its first bytes
     * (server/storage/mvcc/revision.go).
     */
    private static long revision(Optional<byte[]> stored) {
        return stored.map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(1L);
    }

    public static boolean isAuthEnabled(BoltTree tree) throws IOException {
        return tree.value("auth", "authEnabled")
                .filter(flag -> Arrays.equals(flag, new byte[] {1}))
                .isPresent();
    }

    private static Optional<String> downgrade(BoltTree tree) throws IOException {
        JsonNode json =
                JsonMapper.shared().readTree(tree.value("cluster", "downgrade").orElse(new byte[0]));
        return Optional.of(json.path("target-version").asString(""))
                .filter(_ -> json.path("enabled").asBoolean(false));
    }

    private static ListedMember member(ByteBuffer stored) throws IOException {
        JsonNode json = JsonMapper.shared()
                .readTree(StandardCharsets.UTF_8.decode(stored).toString());
        return new ListedMember(
                json.path("id").bigIntegerValue().longValue(),
                json.path("name").asString(""),
                texts(json.path("peerURLs")),
                texts(json.path("clientURLs")),
                json.path("isLearner").asBoolean(false));
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(item -> texts.add(item.asString("")));
        return texts;
    }
}
