package dev.rappel.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BundleTest {
    private static final byte[] BINARY = "the binary".getBytes(StandardCharsets.UTF_8);
    private static final byte[] SNAPSHOT = "snapshot".repeat(20_000).getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path directory;

    @Test
    void a_bundle_is_private_and_reads_back_as_written() throws Exception {
        Manifest written = write();
        Bundle bundle = Bundle.open(file());
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        bundle.copy(written.snapshot(), snapshot);

        assertThat(bundle.manifest()).isEqualTo(written);
        assertThat(snapshot.toByteArray()).isEqualTo(SNAPSHOT);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");
    }

    @Test
    @Tag("shell")
    void tar_lists_identical_content_once() throws Exception {
        write();
        assertThat(LocalCommand.of("tar", "-tf", file().toString())
                        .expect()
                        .out()
                        .lines())
                .hasSize(4)
                .doesNotHaveDuplicates();
    }

    @Test
    void an_unfinished_bundle_leaves_no_file() throws Exception {
        try (BundleWriter writer = BundleWriter.create(file())) {
            writer.add(SNAPSHOT);
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void only_abandoned_partial_bundles_are_deleted() throws Exception {
        write();
        Path abandoned = Files.copy(file(), directory.resolve(".monday.bundle123.part"));
        Path download = Files.write(directory.resolve(".download123.part"), SNAPSHOT);

        try (BundleWriter running = BundleWriter.create(file())) {
            Blob snapshot = running.add(SNAPSHOT);
            BundleWriter.deleteAbandoned(directory);
            CapturedMember member = TestManifests.member("m", "198.51.100.1");
            running.finish(TestManifests.manifest(
                    snapshot, false, List.of(TestManifests.with(member, member.service(), List.of()))));
        }

        assertThat(abandoned).doesNotExist();
        assertThat(download).exists();
    }

    /** The sample was captured by the release that wrote format 1. Its three binaries are replaced by short texts. */
    @Test
    void a_bundle_of_format_1_opens_whole() throws Exception {
        try (InputStream sample = BundleTest.class.getResourceAsStream("format-1.bundle")) {
            Files.copy(sample, file());
        }

        Bundle bundle = Bundle.open(file());

        Manifest manifest = bundle.manifest();
        assertThat(manifest.blobs()).hasSize(6);
        for (Blob blob : manifest.blobs()) {
            bundle.copy(blob, OutputStream.nullOutputStream());
        }
        CapturedMember member = manifest.members().getFirst();
        assertThat(member.service().pendingRestart()).isTrue();
        assertThat(member.tls().keyPairs())
                .extracting(pair -> pair.profile().subject())
                .containsExactly("CN=etcd1", "CN=etcd1");
        assertThat(member.tls().caFiles()).extracting(ca -> ca.file().path()).containsExactly("/etc/etcd/pki/ca.pem");
        assertThat(member.tls().revocationLists())
                .extracting(crl -> crl.file().path())
                .containsExactly("/etc/etcd/pki/crl.pem");
        assertThat(manifest.inventory()).contains("etcd_member_name");
        assertThat(manifest.notes()).hasSize(2).last().asString().contains("format 1", "CRLs");
        assertThat(ManifestJson.read(ManifestJson.write(manifest), Manifest.class))
                .isEqualTo(manifest);
        TwinBuilder.checkManifest(manifest);
    }

    @Test
    void changed_content_fails_its_checksum() throws Exception {
        Manifest manifest = write();
        replace("snapshotsnapshot", "snapshotSNAPSHOT");
        Bundle bundle = Bundle.open(file());
        assertThatThrownBy(() -> bundle.copy(manifest.snapshot(), OutputStream.nullOutputStream()))
                .isInstanceOfSatisfying(Failure.class, e -> assertThat(e.why()).contains("checksum mismatch"));
    }

    @Test
    void a_changed_manifest_fails_its_checksum() throws Exception {
        write();
        replace("/var/lib/etcd", "/var/lib/etcx");
        assertUnreadable("checksum mismatch");
    }

    @Test
    void a_truncated_bundle_is_rejected() throws Exception {
        write();
        try (RandomAccessFile file = new RandomAccessFile(file().toFile(), "rw")) {
            file.setLength(file.length() / 2);
        }
        assertUnreadable("truncated");
    }

    @Test
    void another_format_version_is_rejected() throws Exception {
        write();
        try (RandomAccessFile file = new RandomAccessFile(file().toFile(), "rw")) {
            file.seek(TarConstants.DEFAULT_RCDSIZE);
            file.write('3');
        }
        assertUnreadable("reads versions up to 2");
    }

    @Test
    void another_file_is_not_a_bundle() throws Exception {
        Files.write(file(), SNAPSHOT);
        assertThatThrownBy(() -> Bundle.open(file())).hasMessageContaining("is not a bundle");
    }

    @Test
    void a_manifest_cannot_name_a_path_that_is_not_absolute_and_normalized() throws Exception {
        String json = new String(ManifestJson.write(write()), StandardCharsets.UTF_8);
        for (String path : List.of("etc/x", "/", "/var/../x", "/var/..", "/var/./x", "/var//x", "/var/", "/a\\nb")) {
            byte[] changed = json.replace("/var/lib/etcd", path).getBytes(StandardCharsets.UTF_8);
            assertThatThrownBy(() -> ManifestJson.read(changed, Manifest.class)).hasMessageContaining("invalid path");
        }
    }

    private Path file() {
        return directory.resolve("bundle");
    }

    private Manifest write() throws Exception {
        try (BundleWriter writer = BundleWriter.create(file())) {
            List<CapturedMember> members = new ArrayList<>();
            for (int i = 1; i <= 2; i++) {
                CapturedMember member = TestManifests.member("m" + i, "198.51.100." + i);
                members.add(TestManifests.with(
                        member,
                        member.service(),
                        List.of(
                                TestManifests.executable("/opt/etcd", writer.add(BINARY)),
                                CapturedFile.symlink(TestManifests.BINARY, "/opt/etcd"))));
            }
            Manifest manifest = TestManifests.manifest(writer.add(SNAPSHOT), false, members);
            writer.finish(manifest);
            return manifest;
        }
    }

    private void replace(String old, String replacement) throws IOException {
        String bytes = Files.readString(file(), StandardCharsets.ISO_8859_1);
        Files.writeString(file(), bytes.replace(old, replacement), StandardCharsets.ISO_8859_1);
    }

    private void assertUnreadable(String why) {
        assertThatThrownBy(() -> Bundle.open(file()))
                .isInstanceOfSatisfying(Failure.class, e -> assertThat(e.why()).contains(why));
    }
}
