package dev.rappel.lab.release;

import static dev.rappel.lab.release.TestArchive.ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class ArchiveUnpackerTest {
    private static final String TOP = ID.topDirectory();

    @TempDir
    Path temp;

    @Test
    void a_sound_archive_is_unpacked_with_its_modes() throws Exception {
        Path into = unpack(TestArchive.sound().bytes());

        assertThat(into.resolve(TOP).resolve("etcd")).isExecutable();
        assertThat(Files.isExecutable(into.resolve(TOP).resolve("README.md"))).isFalse();
        assertThat(into.resolve(TOP).resolve("README.md")).content().hasSize(200);
    }

    @Test
    void links_are_skipped_and_nothing_is_written_through_them() throws Exception {
        Path into = unpack(TestArchive.sound()
                .symbolicLink(TOP + "/out", temp.toString())
                .file(TOP + "/out/evil", 0644, "x")
                .bytes());

        assertThat(into.resolve(TOP + "/Documentation/README.md")).doesNotExist();
        assertThat(temp.resolve("evil")).doesNotExist();
    }

    static Stream<Arguments> evilArchives() {
        return Stream.of(
                Arguments.of(TestArchive.sound().file("../evil", 0644, "x"), "escapes the archive, `../evil`"),
                Arguments.of(
                        TestArchive.sound().file(TOP + "/../../evil", 0644, "x"),
                        "escapes the archive, `" + TOP + "/../../evil`"),
                Arguments.of(TestArchive.sound().file("/tmp/evil", 0644, "x"), "an absolute path, `/tmp/evil`"),
                Arguments.of(
                        TestArchive.sound().file("etc/evil", 0644, "x"),
                        "contains `etc/evil`, which is outside " + TOP + "/"),
                Arguments.of(
                        new TestArchive().symbolicLink(TOP + "/etcd", "/bin/sh"),
                        "missing the executable " + TOP + "/etcd"),
                Arguments.of(
                        new TestArchive().hardLink(TOP + "/etcd", "/bin/sh"),
                        "missing the executable " + TOP + "/etcd"),
                Arguments.of(TestArchive.sound().device(TOP + "/null"), "a special file, `" + TOP + "/null`"),
                Arguments.of(
                        TestArchive.sound().program(TOP + "/etcd", ID.version()), "contains `" + TOP + "/etcd` twice"),
                Arguments.of(
                        TestArchive.sound().file(TOP + "/large", 0644, "x".repeat(3000)),
                        "exceeds the file size limit"),
                Arguments.of(
                        TestArchive.sound()
                                .file(TOP + "/1", 0644, "x".repeat(1900))
                                .file(TOP + "/2", 0644, "x".repeat(1900)),
                        "exceeds the size limits"),
                Arguments.of(
                        new TestArchive().program(TOP + "/etcd", ID.version()),
                        "missing the executable " + TOP + "/etcdctl"));
    }

    @ParameterizedTest
    @MethodSource("evilArchives")
    void what_etcd_would_never_publish_is_refused_by_name(TestArchive archive, String why) throws Exception {
        Failure failure = refused(archive.bytes());

        assertThat(failure.kind()).isEqualTo(Failure.Kind.REFUSED);
        assertThat(failure.what()).isEqualTo("cannot unpack " + ID.archiveName());
        assertThat(failure.why()).contains(why);
        assertThat(temp.resolve("evil")).doesNotExist();
    }

    @Test
    void names_with_control_characters_do_not_reach_the_terminal() throws Exception {
        Failure failure =
                refused(TestArchive.sound().file("a\u001b[2Jb", 0644, "x").bytes());

        assertThat(failure.why()).contains("`a?[2Jb`");
    }

    @Test
    void a_truncated_archive_is_told_from_one_that_is_none() throws Exception {
        assertThat(refused(TestArchive.sound().noise(TOP + "/noise", 1500).truncated())
                        .why())
                .contains("truncated");
        assertThat(refused("<html>please log in</html>".getBytes(StandardCharsets.UTF_8))
                        .why())
                .contains("not a valid .tar.gz");
    }

    @Test
    void damage_at_the_very_end_is_noticed() throws Exception {
        byte[] bytes = TestArchive.sound().bytes();
        bytes[bytes.length - 6] ^= 1; // in the checksum that ends a .gz

        assertThat(refused(bytes).why()).contains("not a valid .tar.gz");
    }

    private Path unpack(byte[] bytes) throws IOException, Failure, InterruptedException {
        Path archive = Files.write(temp.resolve(ID.archiveName()), bytes);
        Path into = Files.createDirectories(temp.resolve("a/b"));
        new ArchiveUnpacker(new ArchiveUnpacker.Limits(2500, 4000, 20)).unpack(archive, ID, into);
        return into;
    }

    private Failure refused(byte[] bytes) {
        return catchThrowableOfType(Failure.class, () -> unpack(bytes));
    }
}
