package dev.rappel.modules.etcd.member.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.ScriptFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code paths.sh} on local files, and selects among them. */
@Tag("shell")
final class FileSelectionTest {
    private static final String KEY = "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEE\n-----END EC PRIVATE KEY-----\n";

    @TempDir
    Path directory;

    @Test
    void a_file_with_a_private_key_is_never_copied() throws Exception {
        String encoded = Base64.getEncoder().encodeToString(KEY.getBytes(StandardCharsets.US_ASCII));
        FileSelection selection = select(
                List.of(
                        optional(file("notes.txt", "text\n" + KEY)),
                                optional(file("kubeconfig", "key-data: " + encoded)),
                        optional(file("key.der", "0\0\1")), optional(file("hmac", "plain text"))),
                directory.resolve("hmac").toString());

        assertThat(selection.files()).isEmpty();
        assertThat(selection.blockers()).isEmpty();
        assertThat(selection.notes()).hasSize(4);
    }

    @Test
    void a_required_file_that_cannot_be_copied_is_a_blocker() throws Exception {
        FileSelection selection = select(
                List.of(required(file("start", KEY)), required(directory + "/gone"), optional(directory + "/absent")));

        assertThat(selection.blockers())
                .containsExactly(
                        directory + "/start contains a private key, but the unit needs it",
                        directory + "/gone does not exist, but the unit needs it");
        assertThat(selection.notes()).isEmpty();
    }

    @Test
    void a_password_is_copied_and_reported() throws Exception {
        FileSelection selection = select(List.of(
                required(file("env", "ROOT_PASSWORD=x\n")),
                required(file("post", "etcdctl --user root:x endpoint health\n")),
                required(file("plain", "# password: none\nETCD_INITIAL_CLUSTER_TOKEN=t\nURL=https://a:2379\n"))));

        assertThat(selection.files()).hasSize(3);
        assertThat(selection.notes())
                .containsExactly(
                        directory + "/env appears to hold a password, and was copied",
                        directory + "/post appears to hold a password, and was copied");
    }

    @Test
    void the_files_of_the_operating_system_are_left_to_the_twin() throws Exception {
        FileSelection selection = select(List.of(required("/bin/sh"), required("/bin/cat"), optional("/etc/passwd")));

        assertThat(selection).isEqualTo(new FileSelection(List.of(), List.of(), List.of()));
    }

    @Test
    void links_are_resolved_and_recorded() throws Exception {
        Files.createDirectory(directory.resolve("v 1"));
        String real = file("v 1/etcd.conf", "name: a\n");
        Files.createSymbolicLink(directory.resolve("current"), Path.of("v 1"));
        Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));

        HostPaths paths = inspect(Stream.of(directory + "/current/../current/etcd.conf", directory + "/loop"));

        assertThat(paths.find(directory + "/current/../current/etcd.conf").map(HostEntry::path))
                .contains(real);
        assertThat(paths.links()).containsEntry(directory + "/current", "v 1");
        assertThat(paths.find(directory + "/loop")).isEmpty();
    }

    @Test
    void the_unit_names_its_commands_and_environment_files() {
        MemberRuntime runtime = MemberRuntime.parse("""
            show ExecStartPre={ path=/opt/pre ; argv[]=/opt/pre ; ignore_errors=yes ; start_time=[n/a] }
            show ExecStart={ path=/bin/sh ; argv[]=/bin/sh /opt/start -x ; ignore_errors=no ; start_time=[n/a] }
            show EnvironmentFiles=/etc/etcd.env (ignore_errors=no)
            account etcd 999 etcd 997
            """);

        assertThat(runtime.unitFiles())
                .containsExactly(
                        new WantedFile("/opt/pre", WantedFile.Use.COMMAND, false),
                        required("/bin/sh"),
                        required("/opt/start"),
                        new WantedFile("/etc/etcd.env", WantedFile.Use.CONFIGURATION, true));
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private static WantedFile required(String path) {
        return new WantedFile(path, WantedFile.Use.COMMAND, true);
    }

    private static WantedFile optional(String path) {
        return new WantedFile(path, WantedFile.Use.CONFIGURATION, false);
    }

    private static FileSelection select(List<WantedFile> wanted, String... keys) throws Exception {
        return FileSelection.of(wanted, List.of(keys), inspect(wanted.stream().map(WantedFile::path)));
    }

    private static HostPaths inspect(Stream<String> paths) throws Exception {
        String script = ScriptFactory.text(HostPaths.class, "paths.sh");
        ProcessBuilder shell = new ProcessBuilder(
                Stream.concat(Stream.of("sh", "-c", script, "sh"), paths).toList());
        shell.environment().put("LC_ALL", "C");
        return new HostPaths(new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
}
