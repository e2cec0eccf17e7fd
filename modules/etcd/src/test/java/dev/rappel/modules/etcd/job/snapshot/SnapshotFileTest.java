package dev.rappel.modules.etcd.job.snapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.BoltTree;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotFileTest {
    private static final int PAGE = 4096;

    @TempDir
    Path directory;

    @Test
    void accepts_an_intact_snapshot() throws Exception {
        byte[] database = database(4, 4);
        SnapshotFile file = SnapshotFile.verified(write(signed(database)));
        assertThat(file.size()).isEqualTo(4 * PAGE + 32);
        assertThat(file.sha256()).hasSize(64);
    }

    @Test
    void tolerates_one_corrupt_meta_page() throws Exception {
        byte[] database = database(4, 4);
        database[20] ^= 1;
        assertThat(SnapshotFile.verified(write(signed(database))).size()).isPositive();
    }

    @Test
    void rejects_two_corrupt_meta_pages() throws Exception {
        byte[] database = database(4, 4);
        database[20] ^= 1;
        database[PAGE + 20] ^= 1;
        assertBroken(signed(database), "both meta pages");
    }

    @Test
    void a_changed_byte_is_found() throws Exception {
        byte[] file = signed(database(4, 4));
        file[3 * PAGE + 5] ^= 1;
        assertBroken(file, "trailing hash");
    }

    @Test
    void a_changed_hash_is_found() throws Exception {
        byte[] file = signed(database(4, 4));
        file[file.length - 1] ^= 1;
        assertBroken(file, "trailing hash");
    }

    @Test
    void one_that_ends_early_is_found() throws Exception {
        byte[] file = signed(database(4, 4));
        assertBroken(Arrays.copyOf(file, 3 * PAGE), "its size");
        assertBroken(Arrays.copyOf(file, 3 * PAGE + 32), "trailing hash");
        assertBroken(new byte[0], "its size");
    }

    @Test
    void one_that_should_be_longer_is_found_though_its_hash_is_right() throws Exception {
        assertBroken(signed(database(4, 9)), "should have 9 pages but has 4");
    }

    @Test
    void the_revision_is_that_of_the_last_key() throws Exception {
        ByteBuffer bytes = ByteBuffer.wrap(database(8, 8)).order(ByteOrder.LITTLE_ENDIAN);
        // Page 3 lists the buckets, page 5 leads to the keys of one of them, on pages 6 and 7.
        buckets(bytes, 3, new byte[] {'a'}, new byte[16], "key".getBytes(US_ASCII), root(5));
        bytes.putShort(5 * PAGE + 8, (short) 1).putShort(5 * PAGE + 10, (short) 2);
        bytes.putLong(5 * PAGE + 24, 6).putLong(5 * PAGE + 40, 7);
        leaf(bytes, 6, revision(2), new byte[9], revision(300), new byte[0]);
        leaf(bytes, 7, revision(301), new byte[1], revision(70_000), new byte[20]);
        assertThat(SnapshotFile.verified(write(signed(bytes.array()))).backend().revision())
                .isEqualTo(70_000);
    }

    @Test
    void a_small_bucket_has_its_keys_within_its_entry() throws Exception {
        ByteBuffer inner = ByteBuffer.allocate(2 * PAGE).order(ByteOrder.LITTLE_ENDIAN);
        leaf(inner, 0, revision(4), new byte[3], revision(5), new byte[3]);
        byte[] bucket = new byte[16 + 200];
        inner.get(0, bucket, 16, 200);
        ByteBuffer bytes = ByteBuffer.wrap(database(4, 4)).order(ByteOrder.LITTLE_ENDIAN);
        buckets(bytes, 3, new byte[] {'a'}, new byte[16], "key".getBytes(US_ASCII), bucket);
        assertThat(SnapshotFile.verified(write(signed(bytes.array()))).backend().revision())
                .isEqualTo(5);
    }

    @Test
    void the_version_of_its_format_is_in_it() throws Exception {
        ByteBuffer inner = ByteBuffer.allocate(2 * PAGE).order(ByteOrder.LITTLE_ENDIAN);
        leaf(
                inner,
                0,
                "storageVersion".getBytes(US_ASCII),
                "3.6.0".getBytes(US_ASCII),
                "term".getBytes(US_ASCII),
                new byte[3]);
        byte[] bucket = new byte[16 + 200];
        inner.get(0, bucket, 16, 200);
        ByteBuffer bytes = ByteBuffer.wrap(database(4, 4)).order(ByteOrder.LITTLE_ENDIAN);
        buckets(bytes, 3, "meta".getBytes(US_ASCII), bucket, ascii("other"), root(3));
        assertThat(SnapshotFile.verified(write(signed(bytes.array()))).backend().storage())
                .contains(new MinorVersion(3, 6));
    }

    @Test
    void a_root_page_that_holds_keys_is_not_taken_for_an_empty_database() throws Exception {
        ByteBuffer bytes = ByteBuffer.wrap(database(4, 4)).order(ByteOrder.LITTLE_ENDIAN);
        leaf(bytes, 3, revision(4), new byte[3], revision(5), new byte[3]);
        SnapshotFile file = SnapshotFile.verified(write(signed(bytes.array())));
        assertThatThrownBy(file::backend).hasMessageContaining("does not hold buckets");
    }

    @Test
    void a_file_without_a_tree_does_not_open() throws Exception {
        SnapshotFile file = SnapshotFile.verified(write(signed(database(4, 4))));
        assertThatThrownBy(file::backend)
                .isInstanceOfSatisfying(Failure.class, f -> assertThat(f.why()).contains("not a valid database"));
    }

    @Test
    void a_compaction_counts_and_members_and_alarms_are_listed() throws Exception {
        ByteBuffer bytes = ByteBuffer.wrap(database(9, 9)).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putShort(3 * PAGE + 8, (short) 1).putShort(3 * PAGE + 10, (short) 2);
        bytes.putLong(3 * PAGE + 24, 4).putLong(3 * PAGE + 40, 5);
        buckets(bytes, 4, ascii("alarm"), root(6), ascii("members"), root(7));
        buckets(bytes, 5, ascii("meta"), root(8), ascii("other"), root(8));
        leaf(bytes, 6, new byte[] {8, 5, 16, 1}, new byte[0], new byte[] {8, 6, 16, 2}, new byte[0]);
        leaf(
                bytes,
                7,
                ascii("1"),
                ascii("{\"id\":18446744073709551615,\"peerURLs\":[\"http://a:1\"],\"name\":\"a\"}"),
                ascii("2"),
                ascii("{\"id\":2,\"isLearner\":true}"));
        leaf(bytes, 8, ascii("finishedCompactRev"), revision(40), ascii("scheduledCompactRev"), revision(90));

        BackendSummary backend =
                SnapshotFile.verified(write(signed(bytes.array()))).backend();

        assertThat(backend.lastKeyRevision()).isOne();
        assertThat(backend.revision()).isEqualTo(90);
        assertThat(backend.alarms()).containsExactly(new MemberAlarm(5, "NOSPACE"), new MemberAlarm(6, "CORRUPT"));
        assertThat(backend.members())
                .containsExactly(
                        new ListedMember(-1, "a", List.of("http://a:1"), List.of(), false),
                        new ListedMember(2, "", List.of(), List.of(), true));
    }

    @Test
    void a_members_database_is_read_unless_it_is_truncated_or_damaged() throws Exception {
        assertThat(open(write(withKeys())).hasHash()).isFalse();

        assertThatThrownBy(() -> open(write(Arrays.copyOf(withKeys(), 5 * PAGE))))
                .hasMessageContaining("should have 6 pages");
        byte[] damaged = withKeys();
        Arrays.fill(damaged, 4 * PAGE, 5 * PAGE, (byte) 0);
        assertThatThrownBy(() -> open(write(damaged))).hasMessageContaining("page 4");
    }

    @Test
    void a_gzip_file_is_read_with_the_metadata_of_the_uncompressed_one() throws Exception {
        Path packed = directory.resolve("snapshot.db.gz");
        try (var out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            out.write(signed(withKeys()));
        }
        Files.writeString(
                directory.resolve("snapshot.db.json"),
                "{\"cluster\":\"c1\",\"sha256\":\"%s\"}".formatted(Sha256.of(withKeys())));

        SnapshotSummary snapshot = open(packed);

        assertThat(snapshot.cluster()).contains("c1");
        assertThat(snapshot.revision()).isEqualTo(5);
        assertThat(snapshot.content().file()).hasBinaryContent(signed(withKeys()));
        assertThat(Files.getPosixFilePermissions(snapshot.content().file()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void only_its_own_metadata_file_dates_a_snapshot() throws Exception {
        Path file = write(signed(withKeys()));
        assertThat(open(file).time()).isEmpty();

        String metadata = "{\"time\":\"2026-12-01T00:00:00Z\",\"sha256\":\"%s\"}";
        Files.writeString(Path.of(file + ".json"), metadata.formatted("00"));
        assertThat(open(file).time()).isEmpty();
        Files.writeString(Path.of(file + ".json"), metadata.formatted(Sha256.of(withKeys())));
        assertThat(open(file).time()).contains(Instant.parse("2026-12-01T00:00:00Z"));
    }

    @Test
    void other_compression_is_named() {
        assertThatThrownBy(() -> open(write(HexFormat.of().parseHex("28b52ffd00"))))
                .isInstanceOfSatisfying(Failure.class, f -> assertThat(f.help()).contains("zstd -d"));
    }

    private SnapshotSummary open(Path file) throws Exception {
        return new SnapshotReader(directory.resolve("copies"))
                .open(new FileContent.Local(file, Sha256.of(file), Files.size(file)));
    }

    private static byte[] withKeys() {
        ByteBuffer bytes = ByteBuffer.wrap(database(6, 6)).order(ByteOrder.LITTLE_ENDIAN);
        buckets(bytes, 3, ascii("a"), root(4), ascii("key"), root(5));
        leaf(bytes, 4, ascii("x"), new byte[1], ascii("y"), new byte[1]);
        leaf(bytes, 5, revision(4), new byte[3], revision(5), new byte[3]);
        return bytes.array();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(US_ASCII);
    }

    private static byte[] revision(long main) {
        return ByteBuffer.allocate(17).putLong(main).put((byte) '_').array();
    }

    private static byte[] root(long page) {
        return ByteBuffer.allocate(16)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(page)
                .array();
    }

    /**
     * Two entries, as bbolt writes them: where each is, counted from its element, and its sizes.
     */
    private static void leaf(ByteBuffer bytes, int page, byte[] key, byte[] value, byte[] next, byte[] last) {
        int at = page * PAGE;
        bytes.putShort(at + 8, (short) 2).putShort(at + 10, (short) 2);
        bytes.putInt(at + 20, 32).putInt(at + 24, key.length).putInt(at + 28, value.length);
        bytes.putInt(at + 36, 16 + key.length + value.length);
        bytes.putInt(at + 40, next.length).putInt(at + 44, last.length);
        bytes.put(at + 48, key).put(at + 48 + key.length, value);
        int second = at + 48 + key.length + value.length;
        bytes.put(second, next).put(second + next.length, last);
    }

    private void assertBroken(byte[] bytes, String why) throws Exception {
        Path file = write(bytes);
        assertThatThrownBy(() -> SnapshotFile.verified(file))
                .isInstanceOfSatisfying(Failure.class, f -> assertThat(f.why()).contains(why));
    }

    private Path write(byte[] bytes) throws Exception {
        return Files.write(directory.resolve("snapshot.db"), bytes);
    }

    private static byte[] signed(byte[] database) throws Exception {
        byte[] file = Arrays.copyOf(database, database.length + 32);
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(database);
        System.arraycopy(hash, 0, file, database.length, hash.length);
        return file;
    }

    /** As bbolt lays it out: two meta pages, the second one the newer. */
    private static byte[] database(int pages, long extent) {
        ByteBuffer bytes = ByteBuffer.allocate(pages * PAGE).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < 2; i++) {
            int at = i * PAGE;
            bytes.putInt(at + 16, 0xED0CDAED);
            bytes.putInt(at + 20, 2);
            bytes.putInt(at + 24, PAGE);
            bytes.putLong(at + 32, 3);
            bytes.putLong(at + 56, extent);
            bytes.putLong(at + 64, 7 + i);
            bytes.putLong(at + 72, BoltTree.fnv1a(bytes.array(), at + 16, at + 72));
        }
        return bytes.array();
    }

    /** Writes a leaf whose two entries are marked as buckets. */
    private static void buckets(ByteBuffer bytes, int page, byte[] name, byte[] root, byte[] other, byte[] otherRoot) {
        leaf(bytes, page, name, root, other, otherRoot);
        bytes.putInt(page * PAGE + 16, 1).putInt(page * PAGE + 32, 1);
    }
}
