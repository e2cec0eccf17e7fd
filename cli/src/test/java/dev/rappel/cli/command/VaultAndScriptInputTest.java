package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Encrypted files and inventory scripts as input. The fixtures were encrypted by ansible-core 2.19. */
final class VaultAndScriptInputTest {
    @TempDir
    private Path directory;

    private String output = "";

    private int run(String... args) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text, true);
        int code = Main.commandLine(args).setOut(writer).setErr(writer).execute(args);
        output = text.toString();
        assertThat(output).doesNotContain("s3cr3t", "hunter2", "t0ken", "sesame");
        return code;
    }

    private static String fixture(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/vault", name + ".vault"));
    }

    private String write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(".").normalize());
        return Files.writeString(file, text).toString();
    }

    private String script(String name, String body) throws IOException {
        Path file = Path.of(write(name, "#!/bin/sh\n" + body));
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"))
                .toString();
    }

    private String password() throws IOException {
        return write("password", " open sesame\r\n");
    }

    private String playbook(String header, String message) throws IOException {
        return write("site.yml", "- hosts: all\n" + header + "  tasks:\n    - debug: {msg: '" + message + "'}\n");
    }

    @Test
    void encrypted_inventories_and_group_vars_become_secrets() throws IOException {
        String hosts = write("hosts.ini", fixture("inventory"));
        write("group_vars/web.yml", fixture("variables").replace("\n", "\r\n"));
        assertThat(run("inventory", "-i", hosts, "--host", "web1", "--vault-password-file", password()))
                .isZero();
        assertThat(output)
                .contains("\"api_token\": \"••••••\"", "\"port\": \"••••••\"")
                .doesNotContain("alice");
    }

    @Test
    void vars_files_and_extra_files_are_decrypted() throws IOException {
        String secrets = write("secrets.yml", fixture("variables"));
        String site = playbook("  vars_files: [secrets.yml]\n", "{{ db.port }}");
        assertThat(run("check", site, "-i", "a,", "--vault-id", password())).isZero();
        playbook("", "{{ db_password }}");
        assertThat(run("check", site, secrets, "-i", "a,", "-e", "@" + secrets, "--vault-id", password()))
                .isZero();
        assertThat(run("check", site, "-i", "a,", "-e", "@" + secrets)).isEqualTo(65);
        assertThat(output).contains("no vault password was given", "--vault-password-file");
    }

    @Test
    @Tag("shell")
    void a_value_needs_its_password_only_if_it_is_used() throws IOException {
        String hosts = write("hosts.ini", "a\n");
        write("host_vars/a.yml", "token: !vault |\n" + fixture("prod").indent(2));
        String vars = "  vars:\n    word: !vault |\n" + fixture("value").indent(6);
        String site = playbook(vars, "{{ word }}");
        assertThat(run("check", site, "-i", hosts, "--vault-id", password())).isZero();

        playbook(vars, "{{ word }} {{ token }}");
        assertThat(run("check", site, "-i", hosts, "--vault-id", password())).isEqualTo(65);
        assertThat(output).contains("`token` is encrypted", "the vault password is wrong");

        String client = script("keys-client.sh", "[ \"$*\" = '--vault-id prod' ] && echo 'prod password'");
        assertThat(run("check", site, "-i", hosts, "--vault-id", password(), "--vault-id", "prod@" + client))
                .isZero();
    }

    @Test
    void encrypted_group_vars_are_a_warning_without_a_password_and_an_error_with_a_wrong_one() throws IOException {
        String hosts = write("hosts.ini", "a\n");
        write("group_vars/all.yml", fixture("variables"));
        assertThat(run("inventory", "-i", hosts, "--list")).isZero();
        assertThat(output).contains("warning[R0229]");
        assertThat(run("inventory", "-i", hosts, "--list", "--vault-id", write("wrong", "wrong")))
                .isEqualTo(65);
        assertThat(output)
                .contains("error[R0229]", "the vault password is wrong")
                .doesNotContain("byte order mark");
        run("inventory", "-i", hosts, "--list", "--vault-id", write("marked", "\ufeffwrong"));
        assertThat(output).contains("the password file has a byte order mark");
    }

    @Test
    void errors_in_an_encrypted_file_never_quote_it() throws IOException {
        String broken = write("broken.yml", fixture("broken"));
        assertThat(run("check", broken, "--vault-id", password())).isEqualTo(65);
        assertThat(output).contains("problem in an encrypted file", "broken.yml:");
        assertThat(run("check", broken, "--json", "--vault-id", password())).isEqualTo(65);
    }

    @Test
    void a_truncated_file_and_unusable_passwords_are_reported() throws IOException {
        String truncated = write("truncated.yml", fixture("variables").substring(0, 100));
        assertThat(run("check", truncated, "--vault-id", password())).isEqualTo(65);
        assertThat(output).contains("damaged");
        assertThat(run("check", truncated, "--vault-id", write("empty", "\n"))).isEqualTo(65);
        assertThat(output).contains("is empty");
        assertThat(run("check", truncated, "--vault-id", directory + "/missing"))
                .isEqualTo(65);
        assertThat(output).contains("cannot read the vault password file");
    }

    @Test
    @Tag("shell")
    void a_script_is_queried_for_each_host_only_without_meta() throws IOException {
        String old = script("old", """
                case $1 in
                --list) echo '{"web": ["a"], "db": {"hosts": ["b"]}}' ;;
                --host) printf '{"label": "host-%s"}' "$2" ;;
                esac
                """);
        assertThat(run("inventory", "-i", old, "--list")).isZero();
        assertThat(output).contains("host-a", "host-b");
        String current = script("current", """
                [ "$1" = --list ] && echo '{"web": ["a"], "_meta": {"hostvars": {"a": {"label": "from-meta"}}}}'
                """);
        assertThat(run("inventory", "-i", current, "--host", "a")).isZero();
        assertThat(output).contains("from-meta");
    }

    @Test
    @Tag("shell")
    void failing_scripts_are_reported() throws IOException {
        assertThat(run("inventory", "-i", script("fails", "echo {}; exit 3"), "--list"))
                .isEqualTo(65);
        assertThat(output).contains("exit code 3");
        assertThat(run("inventory", "-i", script("text", "echo s3cr3t"), "--list"))
                .isEqualTo(65);
        assertThat(output).contains("did not print a JSON object");
        assertThat(run("inventory", "-i", script("hangs", "sleep 600"), "--list", "--script-timeout", "200ms"))
                .isEqualTo(65);
        assertThat(output).contains("did not finish within", "--script-timeout");
    }

    @Test
    void an_executable_static_inventory_is_still_read() throws IOException {
        Path hosts = Path.of(write("hosts", "[web]\nweb1\n"));
        Files.setPosixFilePermissions(hosts, PosixFilePermissions.fromString("rwx------"));
        assertThat(run("inventory", "-i", hosts.toString(), "--list-hosts", "web"))
                .isZero();
        assertThat(output).isEqualTo("web1\n");
    }

    @Test
    void a_script_in_place_of_a_playbook_is_not_run() throws IOException {
        assertThat(run("check", script("deploy.sh", "touch \"$0.ran\""))).isEqualTo(65);
        assertThat(directory.resolve("deploy.sh.ran")).doesNotExist();
    }
}
