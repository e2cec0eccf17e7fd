package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import dev.rappel.engine.module.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The record of a run says how it came about. */
@Tag("full")
final class RunOriginTest {
    @TempDir
    private Path home;

    private Outcome rappel(String line) throws InterruptedException {
        return LocalRuns.rappel(home, line.replace("~/", home + "/").split(" ", -1));
    }

    private void write(String tasks) throws IOException {
        Files.writeString(home.resolve("hosts.ini"), "one ansible_connection=local\n");
        Files.writeString(
                home.resolve("site.yml"), "- {hosts: one, tasks: [%s]}".formatted(tasks.replace("~/", home + "/")));
    }

    @Test
    void status_and_the_report_name_the_saved_plan() throws Exception {
        write("{copy: {dest: ~/a, content: a}}");
        rappel("plan ~/site.yml -i ~/hosts.ini --out ~/ticket.json").expect(0);
        String digest = Sha256.of(home.resolve("ticket.json"));
        rappel("run ~/ticket.json --yes").expect(0);
        rappel("report --out ~/report.html").expect(0);

        assertThat(rappel("status").out()).contains(digest, "ticket.json --yes");
        assertThat(home.resolve("report.html")).content().contains(digest, "ticket.json --yes");
    }

    @Test
    void a_resume_names_the_edited_files_and_writes_metrics() throws Exception {
        write("{copy: {dest: ~/a, content: a}}, {command: {cmd: 'false'}}");
        assertThat(rappel("run ~/site.yml -i ~/hosts.ini --yes").text()).contains("rappel resume");
        write("{copy: {dest: ~/a, content: a}}, {command: {cmd: 'true'}}");

        rappel("resume --yes --metrics ~/run.prom").expect(0);

        assertThat(rappel("status").out()).containsPattern("edited before the resume.*site.yml");
        assertThat(home.resolve("run.prom")).content().contains("rappel_");
    }
}
