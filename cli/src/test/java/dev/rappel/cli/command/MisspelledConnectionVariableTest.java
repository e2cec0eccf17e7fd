package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MisspelledConnectionVariableTest {
    @TempDir
    private Path directory;

    @Test
    void every_source_of_a_native_playbook_is_checked() throws IOException {
        String hosts = write("hosts.ini", "[web]\nh1 ANSIBLE_USER=ops\n[web:vars]\nansible_prot=22\n");
        String more = write("more.yml", "all:\n  hosts:\n    h2:\n      ansible_hots: h2\n");
        write("group_vars/web.yml", "ansible_username: ops\n");
        write("host_vars/h1.yml", "ansible_becom: true\n");
        write("vars.yml", "ansible_conection: ssh\n");
        String extra = write("extra.yml", "ansibleUser: ops\n");
        String playbook = write("site.yml", """
            - hosts: web
              vars: {ansible_timout: 5}
              vars_files: [vars.yml]
              tasks:
                - debug: {msg: hello}
                  vars: {ansible_become_usr: root}
            """);

        assertThat(rappel("check", playbook, "-i", hosts, "-i", more, "-e", "ansible_usr=ops", "-e", "@" + extra))
                .contains("warning[R0239]: `ANSIBLE_USER` is not a connection variable", "did you mean `ansible_user`?")
                .contains("hosts.ini:2:4", "hosts.ini:4:1", "more.yml:4:7", "web.yml:1:1", "h1.yml:1:1", "vars.yml:1:1")
                .contains("extra.yml:1:1", "site.yml:2:10", "site.yml:6:14", "`ansible_usr` is not")
                .doesNotContain("unused variable");
    }

    @Test
    void every_source_of_an_ansible_playbook_is_checked() throws IOException {
        write("roles/r/defaults/main.yml", "ansible_usr: ops\n");
        write("roles/r/vars/more.yml", "ansible_usr: ops\n");
        write("roles/r/tasks/main.yml", "- include_vars: more.yml\n- debug:\n  vars: {ansible_becom: true}\n");
        write("vars.yml", "ansible_usr: ops\n");
        String playbook = write("site.yml", """
            - hosts: all
              vars: {ansible_prot: 22}
              vars_files: [vars.yml]
              roles:
                - {role: r, ansible_hots: h1}
            """);

        assertThat(rappel("check", "--ansible", playbook, "-i", "h1,"))
                .contains("site.yml:2:10", "site.yml:5:17", "vars.yml:1:1")
                .contains("defaults/main.yml:1:1", "more.yml:1:1", "tasks/main.yml:3:10");
    }

    @Test
    @Tag("shell")
    void plan_warns_too_and_no_password_is_shown() throws IOException {
        String hosts = write(
                "hosts.ini",
                "h1 ansible_connection=local db_password=swordfish ansible_usr=ops ansible_pasword=hunter2\n");
        String playbook = write("site.yml", "- hosts: all\n  tasks:\n    - debug: {msg: hello}\n");

        for (String command : new String[] {"check", "plan --no-save"}) {
            assertThat(rappel(Stream.concat(
                                    Stream.of(command.split(" ")),
                                    Stream.of(playbook, "-i", hosts, "-e", "ANSIBLE_BECOME_PASS=letmein"))
                            .toArray(String[]::new)))
                    .contains("did you mean `ansible_password`?", "did you mean `ansible_become_pass`?")
                    .doesNotContain("hunter2", "letmein", "swordfish");
        }
    }

    @Test
    void other_variables_of_ansible_and_own_collections_are_accepted() throws IOException {
        String variables = Stream.of("""
                    user ssh_user su_user su_pass ksu_user dzdo_pass user_id hostname oc_host scp_extra_args
                    sftp_extra_args ssh_private_key become_exe become_flags python_interpreter shell_type\
                    """.split("\\s+"))
                .map(name -> "ansible_" + name + ": x\n")
                .collect(Collectors.joining());

        assertThat(rappel("check", write("vars.yml", variables + "ansible_users: [ops]\nuser: ops\n")))
                .doesNotContain("warning");
    }

    private String write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text).toString();
    }

    private static String rappel(String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int code = Main.commandLine().setOut(out).setErr(out).execute(arguments);
        assertThat(code).as(text.toString()).isZero();
        return text.toString();
    }
}
