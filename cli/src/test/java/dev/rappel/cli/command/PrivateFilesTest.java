package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import dev.rappel.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Content that other users may not read is neither shown nor stored, unless a task asks for its diff. */
@Tag("full")
final class PrivateFilesTest {
    private static final String NEIGHBOUR = "kept=neighbour-7Qx\n";
    private static final Path RELEASED = Path.of("src/test/resources/released/private-file");

    @TempDir
    private Path home;

    @TempDir
    private Path site;

    private Path file;

    @BeforeEach
    void createSite() throws IOException {
        Files.writeString(site.resolve("hosts.ini"), "one ansible_connection=local\n");
        file = Files.writeString(Files.createDirectory(site.resolve("etc")).resolve("app.env"), NEIGHBOUR);
    }

    private static void chmod(Path path, String permissions) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    private Outcome rappel(String line) throws InterruptedException {
        return LocalRuns.rappel(
                home, line.replace("@/", site + "/").replace("~/", home + "/").split(" ", -1));
    }

    private Outcome plan(String options, String... tasks) throws Exception {
        Files.writeString(
                site.resolve("site.yml"),
                "- {hosts: one, gather_facts: false, tasks: [%s]}"
                        .formatted(String.join(", ", tasks))
                        .replace("@/", site + "/"));
        return rappel(("plan @/site.yml -i @/hosts.ini --out ~/plan.json " + options).strip())
                .expect(0);
    }

    private static String edit(String arguments, String keywords) {
        return "{lineinfile: {path: @/etc/app.env, line: added=1%s}%s}".formatted(arguments, keywords);
    }

    /** The host's backups are here only because it is this machine. */
    private String stored() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path stored : files.filter(Files::isRegularFile).toList()) {
                boolean isBackup =
                        Stream.of("undo", ".rappel-backup").map(home::resolve).anyMatch(stored::startsWith);
                all.append(isBackup ? "" : Files.readString(stored));
            }
        }
        return all.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rw------- | rwxr-xr-x | ''             | ''
            rw-r----- | rwxr-xr-x | ''             | --ansible
            rw-r--r-- | rwxr-x--- | ''             | ''
            rw-r--r-- | rwxr-xr-x | ', mode: "0600"' | --ansible
            rw------- | rwxr-xr-x | ', mode: "0644"' | ''
            """)
    void a_private_file_is_changed_and_undone_without_being_shown_or_stored(
            String mode, String directoryMode, String arguments, String options) throws Exception {
        chmod(file, mode);
        chmod(site.resolve("etc"), directoryMode);

        String printed = plan(options, edit(arguments, "")).out();
        assertThat(printed).contains("app.env", "1 line added, 0 removed; not shown");
        printed += rappel("run -y -v ~/plan.json").expect(0).text();
        assertThat(file).hasContent(NEIGHBOUR + "added=1");
        printed += rappel("report --out ~/report.html").expect(0).text();
        printed += rappel("undo -y -v --json").expect(0).text();

        assertThat(file).hasContent(NEIGHBOUR);
        assertThat(printed + stored()).doesNotContain("neighbour");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--ansible"})
    void a_public_file_is_shown_and_a_private_one_on_request(String options) throws Exception {
        assertThat(plan(options, edit("", "")).out()).contains(" kept=neighbour", "+added=1");
        assertThat(plan(options, edit("", ", diff: false")).out()).doesNotContain("neighbour");
        chmod(file, "rw-------");
        assertThat(plan(options, edit("", ", diff: true")).out()).contains(" kept=neighbour", "+added=1");
        assertThat(plan(options, "{diff: true, block: [" + edit("", "") + "]}").out())
                .contains("+added=1");
    }

    @Test
    void a_directory_that_an_earlier_task_closes_makes_its_files_private() throws Exception {
        String close = "{file: {path: @/etc, state: directory, mode: '0700'}}";

        assertThat(plan("", close, edit("", "")).out() + stored()).doesNotContain("neighbour");
    }

    @ParameterizedTest
    @ValueSource(strings = {"etc/app.env, mode: '0600'", "etc, state: directory, mode: '0700'"})
    void a_file_that_a_later_task_makes_private_is_hidden(String arguments) throws Exception {
        String printed =
                plan("", edit("", ""), "{file: {path: @/" + arguments + "}}").out();
        assertThat(printed).endsWith("\nSaved. Run it: rappel run " + home.resolve("plan.json") + "\n");
        printed += rappel("run -y -v ~/plan.json").expect(0).text();

        assertThat(file).hasContent(NEIGHBOUR + "added=1");
        assertThat(printed + stored()).doesNotContain("neighbour");
    }

    @Test
    void what_an_ad_hoc_task_writes_to_a_private_file_is_not_stored() throws Exception {
        String task = "content=Zx81-kkQp2 mode=0600 dest=" + file;
        Outcome run = LocalRuns.rappel(home, "exec", "one", "-i", site + "/hosts.ini", "-y", "-m", "copy", "-a", task);

        assertThat(run.expect(0).text() + stored()).doesNotContain("Zx81");
        assertThat(file).hasContent("Zx81-kkQp2");
    }

    @Test
    void a_value_that_is_a_name_or_is_shown_on_purpose_is_not_masked() throws Exception {
        String copy = "{copy: {dest: @/etc/app.env, mode: '0600', content: '{{a}} {{b}}'}}";

        plan("-e a=Rel7-2027xQ -e b=build-20270110-a1", copy, "{debug: {msg: 'release {{a}}'}}");

        assertThat(home.resolve("plan.json")).content().contains("a=Rel7-2027xQ", "b=build-20270110-a1");
    }

    @Test
    void an_edit_of_a_private_file_makes_the_plan_stale_and_blocks_the_undo_without_a_diff() throws Exception {
        chmod(file, "rw-------");
        plan("", edit("", ""));
        Files.writeString(file, NEIGHBOUR.replace("7Qx", "8Rz"));
        assertThat(rappel("run -y ~/plan.json")
                        .expect(ExitCode.STALE_PLAN.number())
                        .text())
                .doesNotContain("neighbour");

        Files.writeString(file, NEIGHBOUR);
        rappel("run -y ~/plan.json").expect(0);
        Files.writeString(file, "later=neighbour\n", StandardOpenOption.APPEND);
        assertThat(rappel("undo -y").expect(ExitCode.REFUSED.number()).text()).doesNotContain("neighbour");
    }

    @Test
    void a_journal_is_reported_without_its_key_but_not_undone() throws Exception {
        plan("", edit("", ""));
        rappel("run -y ~/plan.json").expect(0);
        Files.delete(home.resolve(".local/state/rappel/digest.key"));

        assertThat(rappel("status").expect(0).out()).contains("Done");
        rappel("report --out ~/report.html").expect(0);
        assertThat(rappel("undo -y").expect(ExitCode.REFUSED.number()).err()).contains("another digest.key");
        assertThat(file).content().contains("added=1");
    }

    @Test
    void an_ordinary_value_that_goes_to_a_private_file_stays_readable() throws Exception {
        plan(
                "-e stage=production -e dsn=made-up-9Zk1",
                "{copy: {dest: @/out, content: '{{stage}} {{dsn}}', mode: '0600'}}");

        assertThat(stored()).contains("stage=production").doesNotContain("made-up");
        rappel("run -y ~/plan.json").expect(0);
        assertThat(site.resolve("out")).hasContent("production made-up-9Zk1");
    }

    @Test
    void a_plan_of_5d1ebc8c_runs_with_its_plain_secrets_and_is_still_compared() throws Exception {
        Files.copy(RELEASED.resolve("site.yml"), site.resolve("site.yml"));
        Files.copy(RELEASED.resolve("plan.json.secrets"), home.resolve("plan.json.secrets"));
        Files.writeString(
                home.resolve("plan.json"),
                Files.readString(RELEASED.resolve("plan.json"))
                        .replace("/srv/site", site.toString())
                        .replace("/srv/out", site + "/etc"));
        Files.copy(
                RELEASED.resolve("digest.key"),
                Files.createDirectories(home.resolve(".local/state/rappel")).resolve("digest.key"));
        chmod(file, "rw-------");

        Files.writeString(file, "kept=other\nworkers=4\n");
        rappel("run -y ~/plan.json").expect(ExitCode.STALE_PLAN.number());
        Files.writeString(file, "kept=sample-neighbour\nworkers=4\n");
        rappel("run -y ~/plan.json").expect(0);

        assertThat(file).content().contains("workers=8 sample-password");
    }
}
