package dev.rappel.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.DockerCli;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.cpio.CpioArchiveEntry;
import org.apache.commons.compress.archivers.cpio.CpioArchiveInputStream;
import org.eclipse.packager.rpm.parse.RpmInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packages as users install them. */
@Tag("packages")
final class PackageIT {
    private static final Path PACKAGES = Path.of("target/packages");
    private static final String LAB = LabName.of("package");
    private static final long MAX_SIZE = 100_000_000;

    @TempDir
    private static Path directory;

    private static Path rappel = Path.of("");

    @BeforeAll
    static void unpack() throws Exception {
        LocalCommand.of("tar", "-xf", made(".tar.gz").toString(), "-C", directory.toString())
                .expect();
        try (Stream<Path> top = Files.list(directory)) {
            rappel = top.findFirst().orElseThrow().resolve("bin/rappel");
        }
    }

    private static Path made(String end) throws IOException {
        try (Stream<Path> files = Files.list(PACKAGES)) {
            return files.filter(f -> f.toString().endsWith(end)).findFirst().orElseThrow();
        }
    }

    private static LocalCommand command(String... words) {
        return LocalCommand.of(Stream.concat(Stream.of(rappel.toString()), Stream.of(words))
                        .toList())
                .within(Duration.ofMinutes(10));
    }

    @Test
    void each_is_small_enough_and_fits_its_checksum() throws Exception {
        LocalCommand.of("sha256sum", "--check", "SHA256SUMS").in(PACKAGES).expect();
        for (String end : List.of(".tar.gz", ".deb", ".rpm")) {
            assertThat(Files.size(made(end))).as(end).isLessThan(MAX_SIZE);
        }
    }

    @Test
    void the_archive_runs_from_any_folder_with_its_cache_of_classes() throws Exception {
        LocalCommand.Result version =
                // Without a cache that fits, the virtual machine would not start in this mode.
                command("--version").with("RAPPEL_JAVA_OPTS", "-XX:AOTMode=on").expect();
        assertThat(version.out()).startsWith("rappel ").doesNotContain("checkout", "SNAPSHOT");
        LocalCommand.Result commit =
                LocalCommand.of("sh", "-c", "git rev-parse --short HEAD").run();
        assertThat(version.out()).contains(commit.out().strip());
        assertThat(command("playbooks").expect().out()).contains("etcd-health");
        assertThat(command("check", "etcd-health", "-i", "h1,")
                        .in(directory)
                        .run()
                        .err())
                .doesNotContain("does not exist");
    }

    @Test
    void the_rpm_holds_the_same_files_and_runs_with_bash_as_sh() throws Exception {
        Path root = Files.createDirectory(directory.resolve("rpm"));
        Set<String> names = new TreeSet<>();
        try (RpmInputStream rpm = new RpmInputStream(Files.newInputStream(made(".rpm")))) {
            rpm.getPayloadHeader();
            CpioArchiveInputStream files = rpm.getCpioStream();
            for (CpioArchiveEntry entry; (entry = files.getNextEntry()) != null; ) {
                Path file = root.resolve(entry.getName()).normalize();
                if (entry.isRegularFile()) {
                    names.add(root.resolve("usr").relativize(file).toString());
                    Files.createDirectories(file.getParent());
                    Files.copy(files, file);
                    assertThat(file.toFile().setExecutable((entry.getMode() & 0111) != 0))
                            .isTrue();
                    assertThat(file.toFile().setLastModified(entry.getTime() * 1000))
                            .isTrue();
                }
            }
        }
        Path top = rappel.resolve("../..").normalize();
        try (Stream<Path> files = Files.walk(top)) {
            assertThat(names)
                    .containsExactlyElementsOf(files.filter(Files::isRegularFile)
                            .map(f -> top.relativize(f).toString())
                            .sorted()
                            .toList());
        }
        LocalCommand.Result version = LocalCommand.of("bash", "--posix", root + "/usr/bin/rappel", "--version")
                .expect();
        assertThat(version.out()).startsWith("rappel ");
    }

    @Test
    void the_notice_of_every_library_is_shipped() throws Exception {
        Path legal = rappel.resolve("../../lib/rappel/legal").normalize();
        List<String> libraries = Stream.of(Files.readString(Path.of("../cli/target/libraries.classpath"))
                        .strip()
                        .split(":", -1))
                .filter(jar -> !Path.of(jar).getFileName().toString().startsWith("rappel-"))
                .toList();
        assertThat(libraries).hasSizeGreaterThan(50).allSatisfy(jar -> {
            LibraryPom pom = LibraryPom.beside(Path.of(jar));
            assertThat(legal.resolve(pom.group() + "." + pom.artifact())).isDirectoryContaining("glob:**/LICENSE*");
            assertThat(legal.resolve("THIRD-PARTY-NOTICES.txt"))
                    .content()
                    .contains(pom.artifact() + ":" + pom.version());
        });
        assertThat(legal.resolve("commons-io.commons-io/NOTICE.txt")).isNotEmptyFile();
    }

    @Test
    void the_class_cache_was_trained_on_a_healthy_etcd_member() {
        assertThat(Path.of("target/training.log")).content().contains("is healthy: 1 member");
    }

    @Test
    void the_script_installs_it_with_the_manual_and_removes_all_of_it() throws Exception {
        Path prefix = directory.resolve("prefix");
        LocalCommand.of("../install.sh", "--prefix", prefix.toString())
                .within(Duration.ofMinutes(10))
                .expect();
        assertThat(prefix.resolve("share/doc/rappel/docs/reference/etcd.md")).exists();
        assertThat(LocalCommand.of(prefix + "/bin/rappel", "playbooks").expect().out())
                .contains("etcd-health");
        LocalCommand.of("../install.sh", "--uninstall", "--prefix", prefix.toString())
                .expect();
        try (Stream<Path> left = Files.walk(prefix)) {
            assertThat(left.filter(Files::isRegularFile)).isEmpty();
        }
    }

    @Test
    @LabTest
    void the_container_image_is_the_one_that_the_job_names_and_runs() throws Exception {
        var _ = DockerCli.ready(CacheDirectory.ofThisUser(), ProgressListener.NO_OP);
        String loaded = LocalCommand.of(
                        "docker", "load", "-q", "-i", made(".oci.tar").toString())
                .within(Duration.ofMinutes(5))
                .expect()
                .out()
                .strip();
        String image = loaded.substring(loaded.lastIndexOf(' ') + 1);
        try {
            assertThat(rappel.resolve("../../share/rappel/fleet-job.yml").normalize())
                    .content()
                    .contains("image: " + image + "\n");
            assertThat(LocalCommand.of(
                                    "docker",
                                    "run",
                                    "--rm",
                                    "--network=none",
                                    "--read-only",
                                    "-e",
                                    "RAPPEL_JAVA_OPTS=-XX:AOTMode=on",
                                    image,
                                    "playbooks")
                            .expect()
                            .out())
                    .contains("etcd-patch");
        } finally {
            LocalCommand.of("docker", "rmi", image).run();
        }
    }

    /** The lab, too, is that of the package. */
    @Test
    @LabTest
    void the_deb_installs_on_a_fresh_host_without_java_and_leaves_nothing() throws Exception {
        command("lab", "down", "--name", LAB).run();
        command("lab", "up", "--name", LAB, "--hosts-only", "1").expect();
        try {
            String onHost = "! command -v java && cat >/tmp/rappel.deb && sudo dpkg -i /tmp/rappel.deb >&2"
                    + " && rappel --version && rappel playbooks && sudo dpkg -P rappel >&2"
                    + " && ! ls -d /usr/lib/rappel /usr/bin/rappel";
            LocalCommand.Result installed = command("lab", "ssh", "--name", LAB, "host1", onHost)
                    .input(made(".deb"))
                    .expect();
            assertThat(installed.out()).startsWith("rappel ").contains("etcd-health");
        } finally {
            command("lab", "down", "--name", LAB).run();
        }
    }
}
