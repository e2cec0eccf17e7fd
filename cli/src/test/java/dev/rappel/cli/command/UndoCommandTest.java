package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.INCOMPLETE;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static dev.rappel.testkit.ExitCodes.USAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code undo}, {@code --no-rollback} and {@code resume} with real files, on two names of this machine. */
@Tag("full")
final class UndoCommandTest {
    private static final String EDIT = "copy: {dest: '@/{{inventory_hostname}}.conf', content: \"new\\n\"}";
    private static final String FAIL = "name: Check, wait_for: {path: '@/healthy', timeout: 1}";

    @TempDir
    private Path directory;

    @BeforeEach
    void createHosts() throws IOException {
        write("hosts.ini", "one ansible_connection=local\ntwo ansible_connection=local\n");
        write("one.conf", "old\n");
        write("two.conf", "old\n");
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text.replace("@", directory.toString()));
    }

    private String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    private Outcome rappel(String... arguments) throws InterruptedException {
        return LocalRuns.rappel(directory, arguments);
    }

    private Outcome run(List<String> tasks, String... options) throws Exception {
        write(
                "p.yml",
                tasks.stream()
                        .collect(Collectors.joining(
                                "}\n    - {", "- hosts: all\n  serial: 1\n  tasks:\n    - {", "}\n")));
        List<String> arguments =
                new ArrayList<>(List.of("run", "-y", directory + "/p.yml", "-i", directory + "/hosts.ini"));
        arguments.addAll(List.of(options));
        return rappel(arguments.toArray(String[]::new));
    }

    /** Runs the command that the output offers under this label. */
    private Outcome follow(Outcome outcome, String label) throws InterruptedException {
        Matcher line = Pattern.compile(label + ": +rappel (.*)").matcher(outcome.text());
        assertThat(line.find()).as(outcome.text()).isTrue();
        return rappel((line.group(1) + " -y").split(" ", -1));
    }

    private Path latestJournal() throws IOException {
        try (Stream<Path> runs = Files.list(directory.resolve(".local/state/rappel/runs"))) {
            return runs.map(run -> run.resolve("journal.jsonl"))
                    .max(Comparator.comparingLong(journal -> journal.toFile().lastModified()))
                    .orElseThrow();
        }
    }

    private String latestRun() throws IOException {
        return String.valueOf(
                Objects.requireNonNull(latestJournal().getParent()).getFileName());
    }

    @Test
    void a_finished_run_is_shown_with_diffs_and_reverted_after_approval() throws Exception {
        run(List.of(EDIT, "name: Migrate, command: {cmd: 'true'}")).expect(0);

        assertThat(rappel("undo").expect(REFUSED).out()).contains("-new", "+old", "cannot be undone");
        assertThat(read("one.conf")).isEqualTo("new\n");

        rappel("undo", "-y").expect(INCOMPLETE);
        assertThat(read("one.conf") + read("two.conf")).isEqualTo("old\nold\n");
        assertThat(rappel("undo", "-y").expect(INCOMPLETE).out()).contains("Nothing to undo", "Migrate");
        rappel("report", "--out", directory + "/report.html").expect(0);
        assertThat(read("report.html")).contains("undone");
    }

    @Test
    void a_second_undo_only_names_the_run_before() throws Exception {
        run(List.of(EDIT)).expect(0);
        run(List.of(EDIT.replace("new", "newer"))).expect(0);
        rappel("undo", "-y").expect(0);

        Outcome second = rappel("undo", "-y").expect(0);
        assertThat(read("one.conf")).isEqualTo("new\n");

        follow(second, "  undo").expect(0);
        assertThat(read("one.conf")).isEqualTo("old\n");
        assertThat(rappel("undo", "-y").expect(0).out()).doesNotContain("rappel undo");
    }

    @Test
    void a_host_whose_only_task_failed_halfway_counts_as_changed() throws Exception {
        Outcome failed = run(List.of("shell: {cmd: 'echo half > @/one.conf; false'}"));

        assertThat(read("one.conf")).isEqualTo("half\n");
        assertThat(failed.text()).contains("Failed. 2 hosts, 1 changed");
    }

    @Test
    void a_limit_reverts_only_those_hosts_and_a_later_undo_the_rest() throws Exception {
        run(List.of(EDIT)).expect(0);

        rappel("undo", "-y", "-l", "two").expect(0);
        assertThat(read("one.conf") + read("two.conf")).isEqualTo("new\nold\n");
        rappel("undo", "-y", "-l", "two").expect(REFUSED);

        rappel("undo", "-y").expect(0);
        assertThat(read("one.conf")).isEqualTo("old\n");
    }

    @Test
    void a_file_that_has_changed_since_blocks_all_hosts() throws Exception {
        run(List.of(EDIT)).expect(0);
        write("one.conf", "by hand\n");

        assertThat(rappel("undo", "-y").expect(REFUSED).text())
                .contains("one.conf has changed since the run", "+by hand");
        assertThat(read("one.conf") + read("two.conf")).isEqualTo("by hand\nnew\n");
    }

    @Test
    void a_missing_backup_blocks_the_plan() throws Exception {
        run(List.of(EDIT), "-e", "rappel_undo_runs=0").expect(0);

        assertThat(rappel("undo", "-y").expect(REFUSED).text()).contains("its backup is missing");
        assertThat(read("two.conf")).isEqualTo("new\n");
    }

    @Test
    void a_run_of_another_test_leaves_the_backups_of_this_one(@TempDir Path otherHome) throws Exception {
        run(List.of(EDIT)).expect(0);
        write("other.conf", "old\n");
        write("other.yml", "- {hosts: one, tasks: [{copy: {dest: '@/other.conf', content: new}}]}\n");
        String[] other = {
            "run", "-y", directory + "/other.yml", "-i", directory + "/hosts.ini", "-e", "rappel_undo_runs=0"
        };
        LocalRuns.rappel(otherHome, other).expect(0);

        rappel("undo", "-y").expect(0);
        assertThat(read("one.conf") + read("two.conf")).isEqualTo("old\nold\n");
    }

    @Test
    void successive_runs_are_undone_newest_first_even_without_their_playbook() throws Exception {
        run(List.of(EDIT)).expect(0);
        String first = latestRun();
        run(List.of(EDIT.replace("new", "newer"))).expect(0);
        String second = latestRun();
        Files.delete(directory.resolve("p.yml"));

        rappel("undo", "-y", first).expect(REFUSED);
        rappel("undo", "-y", second).expect(0);
        rappel("undo", "-y", first).expect(0);

        assertThat(read("one.conf") + read("two.conf")).isEqualTo("old\nold\n");
    }

    @Test
    void an_undo_that_was_killed_is_resumed() throws Exception {
        run(List.of(EDIT)).expect(0);
        rappel("undo", "-y", "-l", "two").expect(0);
        // As if an undo of both hosts had been killed after the first.
        Path journal = latestJournal();
        List<String> lines = Files.readAllLines(journal);
        Files.write(
                journal,
                lines.subList(0, lines.size() - 1).stream()
                        .map(line -> line.replace("\"undoing\":[\"two\"]", "\"undoing\":[\"one\",\"two\"]")
                                .replaceAll("\"process\":\\d+", "\"process\":0"))
                        .toList());

        follow(rappel("status"), "resume").expect(0);

        assertThat(read("one.conf") + read("two.conf")).isEqualTo("old\nold\n");
    }

    @Test
    void without_a_rollback_everything_stays_until_the_printed_undo() throws Exception {
        Outcome failed = run(List.of(EDIT, FAIL), "--no-rollback").expect(NEEDS_ATTENTION);
        assertThat(read("one.conf") + read("two.conf")).isEqualTo("new\nold\n");
        rappel("resume", "-y", "--no-rollback").expect(NEEDS_ATTENTION);
        assertThat(read("one.conf")).isEqualTo("new\n");

        follow(failed, "undo").expect(0);

        assertThat(read("one.conf")).isEqualTo("old\n");
        assertThat(follow(failed, "resume").expect(ROLLED_BACK).out())
                .containsSubsequence("applying", "again", "undone by");
    }

    @Test
    void a_resumed_run_rolls_back_what_the_run_before_it_left() throws Exception {
        Outcome failed = run(List.of(EDIT, FAIL), "--no-rollback").expect(NEEDS_ATTENTION);

        follow(failed, "resume").expect(ROLLED_BACK);

        assertThat(read("one.conf")).isEqualTo("old\n");
    }

    @Test
    void resuming_an_old_run_again_does_not_repeat_what_its_successor_did() throws Exception {
        Outcome failed =
                run(List.of(FAIL, "shell: {cmd: 'echo ran >> @/migrations'}")).expect(FAILED);
        write("healthy", "");
        follow(failed, "resume").expect(0);

        follow(failed, "resume").expect(0);

        assertThat(read("migrations")).isEqualTo("ran\nran\n");
    }

    @Test
    void a_secret_that_is_an_ordinary_word_affects_neither_resume_nor_rollback() throws Exception {
        // The word occurs in the inventory's name, a host's name, a path and an -e argument.
        write("hosts.ini", "host1 ansible_connection=local\n");
        write("host1.conf", "old\n");
        String secret = "vars: {word: !secret host}, name: Edit, copy: {dest: '@/{{target}}', content: '{{word}}'}";
        Outcome failed = run(List.of(secret, FAIL), "--no-rollback", "-e", "target=host1.conf", "-e", "kind=hostile")
                .expect(NEEDS_ATTENTION);
        assertThat(failed.text()).contains("host1");
        assertThat(Files.readString(latestJournal())).doesNotContain("hostile");

        rappel("resume", "-y").expect(ROLLED_BACK);

        assertThat(read("host1.conf")).isEqualTo("old\n");
    }

    @Test
    void a_journal_is_not_matched_under_another_key() throws Exception {
        run(List.of("shell: {cmd: 'echo ran >> @/migrations'}", FAIL)).expect(NEEDS_ATTENTION);
        Files.delete(directory.resolve(".local/state/rappel/digest.key"));

        assertThat(rappel("resume", "-y").expect(REFUSED).text()).contains("digest.key");
        assertThat(read("migrations")).isEqualTo("ran\n");
    }

    @Test
    void for_a_fleet_it_prints_the_command_for_each_changed_cluster() throws Exception {
        write("hosts.ini", "one ansible_connection=local site=a\ntwo ansible_connection=local site=b\n");
        write("two.conf", "new\n");
        run(List.of(EDIT), "--each", "site", "--parallel", "1").expect(0);

        Outcome refused = rappel("undo", "-y").expect(REFUSED);
        assertThat(refused.text()).containsOnlyOnce("rappel undo 2");
        follow(refused, "undo").expect(0);

        assertThat(read("one.conf") + read("two.conf")).isEqualTo("old\nnew\n");
    }

    @Test
    void a_saved_plan_runs_although_a_secret_occurs_in_its_options() throws Exception {
        write(
                "p.yml",
                "- hosts: all\n  vars: {word: !secret host}\n  tasks:\n    - copy: {dest: '@/{{target}}', content: '{{word}}'}\n");
        rappel(
                        "plan",
                        directory + "/p.yml",
                        "-i",
                        directory + "/hosts.ini",
                        "-l",
                        "one",
                        "-e",
                        "target=ghost.conf",
                        "--out",
                        directory + "/plan.json")
                .expect(0);
        assertThat(read("plan.json")).doesNotContain("ghost");

        rappel("run", "-y", directory + "/plan.json").expect(0);

        assertThat(read("ghost.conf")).isEqualTo("host");
    }

    @Test
    void a_delegated_change_is_undone_without_its_playbook() throws Exception {
        run(List.of(EDIT + ", delegate_to: two"), "-l", "one").expect(0);
        Files.delete(directory.resolve("p.yml"));

        rappel("undo", "-y").expect(0);

        assertThat(read("one.conf")).isEqualTo("old\n");
    }

    @Test
    void a_run_of_an_older_version_is_blocked_because_its_backups_are_unknown() throws Exception {
        run(List.of(EDIT)).expect(0);
        Files.writeString(
                latestJournal(), Files.readString(latestJournal()).replaceAll("\"(call|ledger)\":", "\"ignored\":"));

        assertThat(rappel("undo", "-y").expect(REFUSED).text()).contains("older version");
        assertThat(read("one.conf")).isEqualTo("new\n");
    }

    /** Adds the option that a blocked plan offers. */
    private Outcome resolve(Outcome blocked, String option) throws InterruptedException {
        Matcher advice = Pattern.compile(option + " (\\S+)")
                .matcher(blocked.expect(REFUSED).text());
        assertThat(advice.find()).as(blocked.text()).isTrue();
        return rappel("undo", "-y", option, advice.group(1));
    }

    private static String saved(Outcome undone) throws IOException {
        Matcher path = Pattern.compile("saved the present version as (\\S+)").matcher(undone.text());
        assertThat(path.find()).as(undone.text()).isTrue();
        return path.group(1);
    }

    @Test
    void a_skipped_file_stays_and_can_be_overwritten_later() throws Exception {
        run(List.of(EDIT)).expect(0);
        write("one.conf", "by hand\n");
        assertThat(rappel("undo", "-y", "--skip", directory + "/on.conf")
                        .expect(USAGE)
                        .text())
                .contains("has not changed");

        assertThat(resolve(rappel("undo", "-y"), "--skip").expect(0).text()).contains("Done in part");
        assertThat(read("one.conf") + read("two.conf")).isEqualTo("by hand\nold\n");
        assertThat(rappel("status").text()).contains("undone in part");

        assertThat(Path.of(saved(resolve(rappel("undo", "-y"), "--overwrite").expect(0))))
                .hasContent("by hand");
        assertThat(read("one.conf")).isEqualTo("old\n");
    }

    @Test
    void a_later_mode_is_a_conflict_and_a_file_that_is_as_before_is_not() throws Exception {
        run(List.of(EDIT, EDIT.replace("new", "newer"))).expect(0);
        Files.setPosixFilePermissions(directory.resolve("one.conf"), PosixFilePermissions.fromString("rwx------"));
        write("two.conf", "old\n");

        assertThat(rappel("undo", "-y").expect(REFUSED).text()).contains("→ 0700", "1 blocked");
        rappel("undo", "-y", "-l", "two").expect(0);
        assertThat(read("two.conf")).isEqualTo("old\n");
    }

    @Test
    void what_a_command_of_the_run_wrote_is_saved_but_a_later_edit_is_a_conflict() throws Exception {
        run(List.of(EDIT, "shell: {cmd: 'echo more >> @/{{inventory_hostname}}.conf'}"))
                .expect(0);
        write("two.conf", "by hand\n");

        rappel("undo", "-y", "-l", "two").expect(REFUSED);
        assertThat(Path.of(saved(rappel("undo", "-y", "-l", "one").expect(INCOMPLETE))))
                .hasContent("new\nmore");
        assertThat(read("one.conf")).isEqualTo("old\n");
    }

    @Test
    void live_data_is_replaced_only_on_request_and_a_new_directory_keeps_it() throws Exception {
        Files.createDirectory(directory.resolve("data"));
        write("data/db", "stale");
        run(
                        List.of(
                                "file: {path: '@/data', state: absent}",
                                "file: {path: '@/data', state: directory}",
                                "file: {path: '@/new', state: directory}"),
                        "-l",
                        "one")
                .expect(0);
        write("data/db", "live");
        write("new/db", "live");

        Outcome blocked = rappel("undo", "-y");
        assertThat(blocked.text()).contains("new has gained content");
        assertThat(read("data/db")).isEqualTo("live");

        Outcome undone = resolve(blocked, "--overwrite").expect(INCOMPLETE);
        assertThat(Path.of(saved(undone), "db")).hasContent("live");
        assertThat(read("data/db") + read("new/db")).isEqualTo("stalelive");
        assertThat(undone.text()).doesNotContain("stays: " + directory + "/data");
    }

    @Test
    void the_target_of_a_later_link_stays() throws Exception {
        run(List.of("file: {path: '@/release', state: directory}"), "-l", "one").expect(0);
        String first = latestRun();
        run(List.of("file: {path: '@/current', src: release, state: link}"), "-l", "one")
                .expect(0);

        assertThat(rappel("undo", "-y", first).expect(REFUSED).text()).contains(latestRun());
        assertThat(directory.resolve("current")).isDirectory();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_link_is_not_pointed_at_a_release_that_is_gone(boolean fails) throws Exception {
        Files.createDirectories(directory.resolve("releases/1"));
        Files.createSymbolicLink(directory.resolve("current"), Path.of("releases/1"));
        List<String> tasks = new ArrayList<>(List.of(
                "file: {path: '@/releases/2', state: directory}",
                "copy: {dest: '@/releases/2/app', content: two}",
                "file: {path: '@/current', src: releases/2, state: link}",
                "command: {cmd: 'rmdir @/releases/1'}"));
        if (fails) {
            tasks.add(FAIL);
        }
        Outcome last = run(tasks, "-l", "one").expect(fails ? 9 : 0);
        if (!fails) {
            assertThat(rappel("undo", "-y").expect(REFUSED).text())
                    .contains("would point to a path that no longer exists");
            // Once the link stays, it needs its release.
            String link = directory + "/current";
            rappel("undo", "-y", "--skip", link).expect(REFUSED);
            last = rappel("undo", "-y", "--skip", link, "--skip", directory + "/releases/2")
                    .expect(INCOMPLETE);
        }
        assertThat(last.text()).contains("stays: " + directory + "/current", "stays: " + directory + "/releases/2");
        assertThat(read("current/app")).isEqualTo("two");
    }

    @Test
    void a_link_blocks_the_removal_of_an_unpacked_file_but_not_of_its_neighbours() throws Exception {
        Files.createDirectories(directory.resolve("opt/old"));
        Files.createSymbolicLink(directory.resolve("old"), Path.of("opt/old"));
        write("tool", "1");
        run(
                        List.of(
                                "command: {cmd: 'tar -C @ -cf @/a.tar tool'}",
                                "unarchive: {src: '@/a.tar', dest: '@/opt', remote_src: true}"),
                        "-l",
                        "one")
                .expect(0);
        Files.createSymbolicLink(directory.resolve("new"), Path.of("old/../tool"));
        assertThat(rappel("undo", "-y").expect(REFUSED).text()).contains("needed by the link " + directory + "/new");
        Files.delete(directory.resolve("new"));
        write("opt/tool", "edited");
        assertThat(rappel("undo", "-y").expect(REFUSED).text()).contains("since the run: " + directory + "/opt/tool");
        write("opt/tool", "1");
        rappel("undo", "-y").expect(INCOMPLETE);
        assertThat(directory.resolve("opt/tool")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_copy_whose_source_is_gone_is_removed_only_if_the_run_made_that_source(boolean made) throws Exception {
        write("older", "data");
        run(
                        List.of(
                                "command: {cmd: '" + (made ? "cp" : "mv") + " @/older @/source'}",
                                "copy: {src: '@/source', dest: '@/copy', remote_src: true}",
                                "command: {cmd: 'rm @/source'}"),
                        "-l",
                        "one")
                .expect(0);
        Outcome undone = rappel("undo", "-y").expect(INCOMPLETE);
        assertThat(Files.exists(directory.resolve("copy"))).as(undone.text()).isEqualTo(!made);
        assertThat(made ? Path.of(saved(undone)) : directory.resolve("copy")).hasContent("data");
    }

    @Test
    void a_later_play_may_edit_an_unpacked_file_but_a_person_may_not() throws Exception {
        write("p.yml", """
            - hosts: one
              tasks:
                - command: {cmd: 'tar -C @ -cf @/a.tar one.conf two.conf'}
                - unarchive: {src: '@/a.tar', dest: '@/app', remote_src: true}
                - copy: {dest: '@/one.conf', content: new}
            - hosts: one
              tasks:
                - lineinfile: {path: '@/app/one.conf', line: more}
            """);
        Files.createDirectory(directory.resolve("app"));
        rappel("run", "-y", directory + "/p.yml", "-i", directory + "/hosts.ini")
                .expect(0);
        write("app/two.conf", "by hand\n");
        Outcome blocked = rappel("undo", "-y").expect(REFUSED);
        write("app/two.conf", "old\n");
        rappel("undo", "-y").expect(INCOMPLETE);
        assertThat(directory.resolve("app")).isEmptyDirectory();
        assertThat(blocked.text()).contains("since the run: " + directory + "/app/two.conf\n");
    }

    @Test
    void a_moved_file_leaves_its_new_place_only_once_it_is_back_in_the_old_one() throws Exception {
        run(
                        List.of(
                                "copy: {src: '@/one.conf', dest: '@/moved', remote_src: true}",
                                "file: {path: '@/one.conf', state: absent}"),
                        "-l",
                        "one")
                .expect(0);
        rappel("undo", "-y", "--skip", directory + "/one.conf").expect(0);
        assertThat(read("moved")).isEqualTo("old\n");
        assertThat(rappel("status").text()).containsPattern("stays on one: .*/moved");

        assertThat(rappel("undo", "-y").expect(0).text()).containsPattern("stays:\\s+nothing");
        assertThat(read("one.conf")).isEqualTo("old\n");
        assertThat(directory.resolve("moved")).doesNotExist();
    }

    @Test
    void the_hosts_of_a_limit_file_are_those_that_it_had_for_the_run() throws Exception {
        write("limit", "one\n");
        run(List.of(EDIT, FAIL), "-l", "@" + directory + "/limit").expect(ROLLED_BACK);
        write("limit", "two\n");
        write("healthy", "");
        rappel("resume", "-y").expect(0);
        assertThat(read("one.conf") + read("two.conf")).isEqualTo("new\nold\n");
        Files.delete(directory.resolve("limit"));
        rappel("undo", "-y").expect(0);
        assertThat(read("one.conf")).isEqualTo("old\n");
    }

    @Test
    void a_bare_undo_passes_over_a_run_that_only_probed_but_not_over_one_that_was_rolled_back() throws Exception {
        String probe = "command: test -e @/one.conf, changed_when: false";
        String[] options = {"--ansible", "-l", "one"};
        run(List.of(EDIT, probe), options).expect(0);
        run(List.of(EDIT, probe), options).expect(0);
        run(List.of(probe.replace("one.conf", "none")), options).expect(FAILED);
        rappel("undo", "-y").expect(0);
        assertThat(read("one.conf")).isEqualTo("old\n");
        assertThat(rappel("status").text()).contains(": undone by " + latestRun());

        run(List.of(EDIT), options).expect(0);
        run(List.of(probe, EDIT.replace("new", "newer"), FAIL), options).expect(ROLLED_BACK);
        assertThat(rappel("undo", "-y").expect(0).text()).contains("Nothing to undo");
        assertThat(read("one.conf")).isEqualTo("new\n");
    }

    @Test
    void only_the_key_in_a_removed_directory_is_lost_unless_secrets_are_kept() throws Exception {
        Files.createDirectory(directory.resolve("tls"));
        write("tls/key", "-----BEGIN PRIVATE KEY-----\n");
        write("tls/cert", "public");
        List<String> remove = List.of("file: {path: '@/tls', state: absent}");

        assertThat(run(remove, "-l", "one", "-e", "rappel_undo_secrets=true")
                        .expect(0)
                        .text())
                .doesNotContain("cannot restore");
        rappel("undo", "-y").expect(0);
        assertThat(directory.resolve("tls/key")).exists();

        assertThat(run(remove, "-l", "one").expect(0).text()).contains("cannot restore private keys");
        assertThat(rappel("undo").expect(REFUSED).text()).contains("tls/key cannot be restored");
        assertThat(rappel("undo", "-y").expect(INCOMPLETE).text()).contains("Done in part");
        assertThat(read("tls/cert")).isEqualTo("public");
        assertThat(directory.resolve("tls/key")).doesNotExist();
    }

    @Test
    void a_check_that_held_before_the_run_stops_the_undo_at_the_first_host() throws Exception {
        write("healthy", "");
        run(List.of(EDIT, FAIL)).expect(0);
        Files.delete(directory.resolve("healthy"));

        Outcome stopped = rappel("undo", "-y").expect(NEEDS_ATTENTION);
        assertThat(read("one.conf") + read("two.conf")).isEqualTo("new\nold\n");

        assertThat(stopped.text()).contains("resume with --skip " + directory + "/healthy");
        rappel("resume", "-y", "--skip", directory + "/healthy").expect(0);
        assertThat(read("one.conf")).isEqualTo("old\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_due_always_task_runs_before_its_script_is_removed(boolean byUndo) throws Exception {
        write("p.yml", """
                - hosts: one
                  tasks:
                    - copy: {dest: '@/lb', content: 'echo $1 > @/state'}
                    - block: [{%s}]
                      always: [{command: 'sh @/lb enabled'}]
                """.formatted(FAIL));
        Outcome failed = rappel(
                "run",
                "--ansible",
                "-y",
                directory + "/p.yml",
                "-i",
                directory + "/hosts.ini",
                byUndo ? "--no-rollback" : "-v");

        if (byUndo) {
            follow(failed.expect(NEEDS_ATTENTION), "undo").expect(0);
        }

        assertThat(read("state")).isEqualTo("enabled\n");
        assertThat(directory.resolve("lb")).doesNotExist();
    }

    @Test
    void it_needs_no_variable_file_and_takes_an_inventory_that_has_moved() throws Exception {
        write("vars.yml", "text: new\n");
        run(List.of(EDIT.replace("new", "{{text}}")), "-e", "@" + directory + "/vars.yml")
                .expect(0);
        Files.delete(directory.resolve("vars.yml"));
        Files.move(directory.resolve("hosts.ini"), directory.resolve("moved.ini"));

        rappel("undo", "-y", "-i", directory + "/moved.ini").expect(0);

        assertThat(read("one.conf") + read("two.conf")).isEqualTo("old\nold\n");
    }

    @Test
    void a_journal_without_states_is_undone_and_the_plan_says_what_it_could_not_check() throws Exception {
        run(List.of(EDIT)).expect(0);
        // As format 3 has it. The event stands in for one that changes nothing.
        Files.writeString(
                latestJournal(),
                Files.readString(latestJournal())
                        .replace("\"format\":4", "\"format\":3")
                        .replace("states_recorded", "stopping"));

        assertThat(rappel("undo", "-y").expect(0).text()).contains("could not check");
        assertThat(read("one.conf")).isEqualTo("old\n");
    }

    @Test
    void a_file_is_emptied_although_it_has_grown_since_the_plan_but_not_after_another_edit() throws Exception {
        write("p.yml", "- hosts: one\n  tasks:\n    - copy: {dest: '@/one.conf', content: ''}\n");
        rappel("plan", directory + "/p.yml", "-i", directory + "/hosts.ini", "--out", directory + "/plan.json")
                .expect(0);

        write("one.conf", "another text\n");
        rappel("run", "-y", directory + "/plan.json").expect(STALE_PLAN);
        write("one.conf", "old\nappended\n");
        rappel("run", "-y", directory + "/plan.json").expect(0);
        assertThat(read("one.conf")).isEmpty();

        rappel("undo", "-y").expect(0);
        assertThat(read("one.conf")).isEqualTo("old\nappended\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void interleaved_edits_of_one_file_by_several_hosts_are_reverted_together(boolean fails) throws Exception {
        write("p.yml", """
      - hosts: all
        tasks:
          - {lineinfile: {path: '@/two.conf', line: 'http {{inventory_hostname}}'}, delegate_to: two}
          - {lineinfile: {path: '@/two.conf', line: 'https {{inventory_hostname}}'}, delegate_to: two}
          - {lineinfile: {path: '@/one.conf', line: '{{inventory_hostname}}'}, delegate_to: one}
      """ + (fails ? "    - {" + FAIL + "}\n" : ""));

        rappel("run", "-y", directory + "/p.yml", "-i", directory + "/hosts.ini")
                .expect(fails ? 8 : 0);
        if (!fails) {
            rappel("undo", "-y").expect(0);
        }

        assertThat(read("one.conf") + read("two.conf")).isEqualTo("old\nold\n");
    }
}
