package dev.rappel.lab.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The machine's own apt is asked, with lists of this test's; it fetches nothing. */
@Tag("shell")
final class DebianMirrorTest {
    private static final String MIRROR = "https://mirror.example/company/debian";

    @TempDir
    Path directory;

    /** This machine, whose apt reads another configuration. */
    private record WithOwnApt(Path configuration, List<String> distribution) implements LocalMachine {
        @Override
        public String variable(String name) {
            return "";
        }

        @Override
        public boolean root() {
            return false;
        }

        @Override
        public boolean has(String program) {
            return LocalMachine.real().has(program);
        }

        @Override
        public String init() {
            return "";
        }

        @Override
        public LocalCommand.Result run(List<String> words, LocalCommand command) throws Failure, InterruptedException {
            return command.with("APT_CONFIG", configuration.toString()).run();
        }
    }

    @BeforeEach
    void configuration() throws Exception {
        assumeTrue(LocalMachine.real().has("apt-get"), "this machine has no apt");
        Files.createDirectories(directory.resolve("lists/partial"));
        Files.createDirectories(directory.resolve("cache/archives/partial"));
        Files.createDirectories(directory.resolve("sources"));
        Files.writeString(directory.resolve("apt.conf"), """
            Dir::Etc::SourceList "/dev/null";
            Dir::Etc::SourceParts "FOLDER/sources";
            Dir::State::Lists "FOLDER/lists";
            Dir::State::status "/dev/null";
            Dir::Cache "FOLDER/cache";
            Acquire::http::Proxy "http://127.0.0.1:3128";
            """.replace("FOLDER", directory.toString()));
        String arch = architecture();
        Files.writeString(
                directory.resolve(
                        "lists/mirror.example_company_debian_dists_bookworm_main_binary-" + arch + "_Packages"),
                """
                Package: base-files
                Version: 12
                Architecture: %s
                Maintainer: nobody
                Filename: pool/main/b/base-files/base-files_12.deb
                Size: 1
                SHA256: %s
                Description: none

                """.formatted(arch, "0".repeat(64)));
    }

    private static String architecture() throws Exception {
        return LocalCommand.of("dpkg", "--print-architecture").expect().out().strip();
    }

    private DebianMirror found(String file, String text, String... distribution) throws Exception {
        Files.writeString(directory.resolve("sources").resolve(file), text);
        LocalMachine machine = new WithOwnApt(directory.resolve("apt.conf"), List.of(distribution));
        return DebianMirror.of(machine, "", directory.resolve("own"));
    }

    @Test
    void a_companys_mirror_is_taken_from_deb822_with_its_keys_and_proxy() throws Exception {
        Path key = Files.writeString(directory.resolve("company.asc"), "key");
        String source = """
            Types: deb
            URIs: %s/
            Suites: bookworm
            Components: main
            Trusted: yes
            Signed-By: %s
            """.formatted(MIRROR, key);

        assertThat(found("company.sources", source, "debian"))
                .isEqualTo(new DebianMirror(MIRROR, List.of(key), "http://127.0.0.1:3128"));
    }

    @Test
    void a_list_of_one_line_says_the_same() throws Exception {
        Path key = Files.writeString(directory.resolve("company.gpg"), "key");
        String line = "deb [trusted=yes signed-by=%s] %s bookworm main%n".formatted(key, MIRROR);

        assertThat(found("company.list", line, "debian"))
                .isEqualTo(new DebianMirror(MIRROR, List.of(key), "http://127.0.0.1:3128"));
    }

    @Test
    void ubuntus_mirrors_have_no_debian_but_its_proxy_counts() throws Exception {
        String line = "deb [trusted=yes] %s bookworm main%n".formatted(MIRROR);

        assertThat(found("ubuntu.list", line, "ubuntu", "debian"))
                .isEqualTo(new DebianMirror("", List.of(), "http://127.0.0.1:3128"));
    }

    @Test
    void armour_is_taken_off_a_key() {
        byte[] key = "a key that is longer than a line of its armour, by far and more".getBytes(StandardCharsets.UTF_8);
        String armoured = "-----BEGIN PGP PUBLIC KEY BLOCK-----\nComment: none\n\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key)
                + "\n=njUN\n-----END PGP PUBLIC KEY BLOCK-----\n";

        assertThat(AptTrustFiles.binary(armoured.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(key);
        assertThat(AptTrustFiles.binary(key)).isEqualTo(key);
    }
}
