package dev.rappel.e2e.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A person at a terminal: what is asked, what Ctrl-C and Ctrl-D do, and what cannot be shown. */
@LabTest
@Tag("commands")
@Tag("slow")
final class TerminalIT {
    private static final String CTRL_C = "\u0003";
    private static final String CTRL_D = "\u0004";
    private static final String LONG = """
        - name: Long
          hosts: all
          become: true
          strategy: {serial: 1, confirm: true}
          tasks:
            - name: A mark
              copy: {content: "touched\\n", dest: /srv/mark, mode: "0644"}
            - name: Long work
              command: sleep 5
            - name: Another mark
              copy: {content: "touched\\n", dest: /srv/mark2, mode: "0644"}
        """;

    private static final String TOUCH = """
        - hosts: all
          become: true
          tasks:
            - name: A mark
              copy: {content: "touched\\n", dest: /srv/mark, mode: "0644"}
        """;

    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("terminal"), 2, directory);
        site.write("long.yml", LONG);
        site.write("short.yml", LONG.replace("sleep 5", "sleep 0"));
        site.write("touch.yml", TOUCH);
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @BeforeEach
    void clean() throws Exception {
        site.reset();
    }

    private static Person run(String playbook, String... more) throws Exception {
        String[] words = new String[4 + more.length];
        System.arraycopy(new String[] {"run", playbook, "-i", "hosts.yml"}, 0, words, 0, 4);
        System.arraycopy(more, 0, words, 4, more.length);
        return site.person(words);
    }

    /** The view names a task before its act begins; only what runs on the host has surely begun. */
    private static void underWay() throws Exception {
        while (site.on("host1", "pgrep -x sleep || :").isBlank()) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private static String files(String host) throws Exception {
        return site.on(host, "ls /srv").strip().replace('\n', ' ');
    }

    @Test
    void a_plan_that_is_not_approved_touches_nothing() throws Exception {
        for (String answer : new String[] {"no\r", "\r", CTRL_D}) {
            Person person = run("short.yml");
            person.sees("Run it? [y/N]").types(answer);
            assertThat(person.end()).isEqualTo(4);
            assertThat(person.screen()).contains("not run: the plan was not approved");
        }
        assertThat(files("host1")).isEmpty();
    }

    @Test
    void a_template_that_is_edited_during_the_prompt_makes_the_plan_stale() throws Exception {
        site.write("mark.mustache", "reviewed {{made.stdout}}");
        site.write("later.yml", """
            - hosts: all
              become: true
              tasks:
                - {command: echo later, register: made}
                - template: {src: mark.mustache, dest: /srv/mark}
            """);
        Person person = run("later.yml").sees("Run it? [y/N]");

        site.write("mark.mustache", "edited {{made.stdout}}");
        person.types("y\r");

        assertThat(person.end()).as(person.screen()).isEqualTo(5);
        assertThat(person.screen()).contains("mark.mustache has changed");
        assertThat(files("host1")).isEmpty();
    }

    @Test
    void ctrl_c_cancels_a_prompt() throws Exception {
        Person person = run("short.yml");
        person.sees("Run it? [y/N]").types(CTRL_C);
        assertThat(person.end()).isEqualTo(130);
        assertThat(person.screen()).contains("rappel: stopped on request");
        assertThat(files("host1")).isEmpty();
    }

    @Test
    void a_password_is_not_shown_while_it_is_typed() throws Exception {
        Person person = run("short.yml", "-k", "-K");
        person.sees("SSH password:").types("geheim7x\r");
        person.sees("sudo password (default: the SSH password):").types("\r");
        person.sees("Run it? [y/N]").types("no\r");
        assertThat(person.end()).isEqualTo(4);
        assertThat(person.screen()).doesNotContain("geheim7x");
    }

    @Test
    void between_batches_no_ends_the_run_with_the_rest_untouched() throws Exception {
        Person person = run("short.yml");
        person.sees("Run it? [y/N]").types("yes\r");
        person.sees("Continue with host2? [y/N]").types("no\r");
        assertThat(person.end()).isEqualTo(130);
        assertThat(person.screen())
                .contains("stopped before host2 at your request")
                .contains("✓ host1  done")
                .contains("- host2  untouched");
        assertThat(files("host1")).isEqualTo("mark mark2");
        assertThat(files("host2")).isEmpty();
    }

    @Test
    void ctrl_c_finishes_the_current_step_and_starts_no_other() throws Exception {
        Person person = run("long.yml", "--yes");
        person.sees("▸ host1  Long work");
        underWay();
        person.types(CTRL_C);
        assertThat(person.end()).isEqualTo(130);
        assertThat(person.screen())
                .contains("stopping: finishing the current step")
                .contains("✓ host1  Long work")
                .contains("~ host1  started, not finished   2 changed")
                .contains("- host2  untouched")
                .contains("partially changed: host1");
        assertThat(files("host1")).isEqualTo("mark");
    }

    @Test
    void a_second_ctrl_c_aborts_and_lists_the_unfinished_changes() throws Exception {
        site.write("longer.yml", LONG.replace("sleep 5", "sleep 60"));
        Person person = run("longer.yml", "--yes");
        person.sees("▸ host1  Long work");
        underWay();
        person.types(CTRL_C);
        person.sees("stopping: finishing the current step").types(CTRL_C);
        assertThat(person.end()).as(person.screen()).isEqualTo(9);
        assertThat(person.screen())
                .contains("rappel: aborted")
                .containsPattern("help: resume: rappel resume [0-9]+-[0-9]+-\\w{3}")
                .contains("host1  \"Long work\": sleep  runs sleep 60")
                .doesNotContain("host1  \"A mark\"")
                .doesNotContain("host2  \"");
    }

    @Test
    void a_dumb_terminal_gets_plain_lines() throws Exception {
        LocalCommand.Result dumb = site.atTerminal("run", "--yes", "touch.yml", "-i", "hosts.yml")
                .with("TERM", "dumb")
                .run();
        assertThat(dumb.status()).as(dumb.out()).isZero();
        assertThat(site.written()).contains("✓ host1  A mark").doesNotContain("\u001b");
    }

    @Test
    void a_write_error_on_standard_output_fails_but_a_closed_pipe_does_not() throws Exception {
        String plan = "plan --no-save touch.yml -i hosts.yml";
        LocalCommand.Result full = site.shell(plan, ">/dev/full");
        assertThat(full.status()).isEqualTo(1);
        assertThat(full.err()).contains("cannot write to standard output: No space left");

        LocalCommand.Result enough = site.shell(plan, "| head -n 1");
        assertThat(enough.status()).isZero();
        assertThat(enough.err()).isEmpty();
    }
}
