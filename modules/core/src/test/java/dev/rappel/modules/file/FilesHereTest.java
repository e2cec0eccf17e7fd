package dev.rappel.modules.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.file.download.GetUrlArguments;
import dev.rappel.modules.file.path.FileDestinationArguments;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code copy} and {@code file} on a real file system, and their rollback. */
@Tag("shell")
class FilesHereTest {
    @TempDir
    Path directory;

    @TempDir
    Path notes;

    private LocalHost host;

    @BeforeEach
    void host() {
        host = new LocalHost(notes);
    }

    private final CopyModule copy = new CopyModule();
    private final FileModule file = new FileModule();

    private ModuleCall<CopyArguments> content(String name, String content, String mode) {
        return content(name, content, mode, Optional.empty());
    }

    private ModuleCall<CopyArguments> content(String name, String content, String mode, Optional<String> validate) {
        return ModuleCall.of(new CopyArguments(
                Optional.empty(),
                Optional.of(content),
                new FileDestinationArguments(
                        directory.resolve(name).toString(),
                        Optional.empty(),
                        Optional.empty(),
                        FileMode.parse(mode),
                        validate,
                        true),
                Optional.empty()));
    }

    private ModuleCall<FileArguments> path(String name, FileArguments.State state, Optional<String> src, String mode) {
        return path(name, state, src, mode, false);
    }

    private ModuleCall<FileArguments> path(
            String name, FileArguments.State state, Optional<String> src, String mode, boolean recurse) {
        return ModuleCall.of(new FileArguments(
                directory.resolve(name).toString(),
                Optional.of(state),
                src,
                Optional.empty(),
                Optional.empty(),
                FileMode.parse(mode),
                recurse,
                false,
                true,
                Optional.empty(),
                Optional.empty()));
    }

    private ModuleCall<FileArguments> file(String yaml) {
        return Arguments.call(FileArguments.class, "{path: " + directory + "/f, " + yaml + "}");
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private List<String> names() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.map(p -> directory.relativize(p).toString())
                    .filter(n -> !n.isEmpty())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void a_new_file_is_made_and_goes_away_again() throws Exception {
        ModuleCall<CopyArguments> call = content("a 'b' \"c\"\n$d ü", "one\ntwo\n", "0640");
        var round = Rounds.run(host, copy, call);
        Path made = directory.resolve("a 'b' \"c\"\n$d ü");
        assertThat(made).hasContent("one\ntwo\n");
        assertThat(mode(made)).isEqualTo("rw-r-----");
        assertThat(round.acts().getFirst().kind()).isEqualTo(Act.Kind.CREATE);
        assertThat(round.acts().getFirst().description()).isEqualTo("new, 8 bytes, 0640, " + ownership(made));
        Rounds.undo(host, round.undo());
        Rounds.undo(host, round.undo());
        assertThat(names()).isEmpty();
    }

    @Test
    void a_large_file_that_changed_is_noticed_though_size_and_time_are_the_same() throws Exception {
        ModuleCall<CopyArguments> call = content("large", "a".repeat(5_000_000), "0644");
        var _ = Rounds.run(host, copy, call);
        Path large = directory.resolve("large");
        FileTime before = Files.getLastModifiedTime(large);
        try (FileChannel channel = FileChannel.open(large, StandardOpenOption.WRITE)) {
            int _ = channel.write(ByteBuffer.wrap(new byte[] {'b'}), 4_000_000);
        }
        Files.setLastModifiedTime(large, before);
        assertThat(Rounds.diff(host, copy, call)).isInstanceOf(Change.Some.class);
    }

    @Test
    void a_changed_file_is_put_back_with_its_rights() throws Exception {
        Path there = Files.writeString(directory.resolve("app.conf"), "old\n");
        Files.setPosixFilePermissions(there, PosixFilePermissions.fromString("rw-r--r--"));
        var round = Rounds.run(host, copy, content("app.conf", "new\n", "0600"));
        assertThat(there).hasContent("new\n");
        assertThat(mode(there)).isEqualTo("rw-------");
        assertThat(round.acts().getFirst().description()).isEqualTo("content, 1 line, 0644 → 0600");
        Rounds.undo(host, round.undo());
        Rounds.undo(host, round.undo());
        assertThat(there).hasContent("old\n");
        assertThat(mode(there)).isEqualTo("rw-r--r--");
        assertThat(names()).containsExactly("app.conf");
    }

    /** Programs that read all files of a folder must find the new one only. */
    @Test
    void old_files_wait_outside_their_folder_and_leave_nothing_there() throws Exception {
        Path conf = Files.createDirectories(directory.resolve("logrotate.d"));
        Files.writeString(conf.resolve("app"), "old\n");
        Files.writeString(conf.resolve("gone"), "old\n");
        Files.createSymbolicLink(conf.resolve("link"), Path.of("app"));
        // The journal of an earlier version may still refer to its backup.
        Files.writeString(conf.resolve(".app.rappel-before.1"), "older\n");
        var changed = Rounds.run(host, copy, content("logrotate.d/app", "new\n", "0644"));
        var removed =
                Rounds.run(host, file, path("logrotate.d/gone", FileArguments.State.ABSENT, Optional.empty(), ""));
        var turned =
                Rounds.run(host, file, path("logrotate.d/link", FileArguments.State.LINK, Optional.of("gone"), ""));
        assertThat(conf.toFile().list()).containsExactlyInAnyOrder("app", "link", ".app.rappel-before.1");
        Rounds.undo(host, turned.undo());
        Rounds.undo(host, removed.undo());
        assertThat(conf.resolve("gone")).hasContent("old\n");
        Rounds.undo(host, changed.undo());
        assertThat(conf.toFile().list()).containsExactlyInAnyOrder("app", "gone", "link", ".app.rappel-before.1");
        assertThat(notes.toFile().list()).isEmpty();
    }

    /** As where an inventory has two names for one machine. */
    @Test
    void what_another_change_has_put_there_since_is_not_taken_away() throws Exception {
        var first = Rounds.run(host, copy, content("made", "of one\n", "0644"));
        Rounds.run(host, copy, content("made", "of two\n", "0644"));
        Rounds.undo(host, first.undo());
        assertThat(directory.resolve("made")).hasContent("of two\n");

        Files.writeString(directory.resolve("there"), "old\n");
        var one = Rounds.run(host, copy, content("there", "of one\n", "0644"));
        var two = Rounds.run(host, copy, content("there", "of two\n", "0644"));
        Rounds.undo(host, one.undo());
        assertThat(directory.resolve("there")).hasContent("of two\n");
        Rounds.undo(host, two.undo());
        Rounds.undo(host, one.undo());
        assertThat(directory.resolve("there")).hasContent("old\n");

        Files.createSymbolicLink(directory.resolve("link"), Path.of("old"));
        var link = Rounds.run(host, file, path("link", FileArguments.State.LINK, Optional.of("one"), ""));
        Rounds.run(host, file, path("link", FileArguments.State.LINK, Optional.of("two"), ""));
        Rounds.undo(host, link.undo());
        assertThat(Files.readSymbolicLink(directory.resolve("link"))).isEqualTo(Path.of("two"));
    }

    @Test
    void two_changes_of_one_file_are_taken_back_one_after_the_other() throws Exception {
        Path there = Files.writeString(directory.resolve("app.conf"), "first\n");
        var second = Rounds.run(host, copy, content("app.conf", "second\n", "0644"));
        var third = Rounds.run(host, copy, content("app.conf", "third\n", "0644"));
        assertThat(there).hasContent("third\n");
        Rounds.undo(host, third.undo());
        Rounds.undo(host, third.undo());
        assertThat(there).hasContent("second\n");
        Rounds.undo(host, second.undo());
        Rounds.undo(host, second.undo());
        assertThat(there).hasContent("first\n");
        assertThat(names()).containsExactly("app.conf");
    }

    @Test
    void a_change_that_was_only_begun_is_taken_back_without_harm() throws Exception {
        Path there = Files.writeString(directory.resolve("app.conf"), "old\n");
        Files.writeString(directory.resolve(".app.conf.rappel-before"), "older still\n");
        ModuleCall<CopyArguments> call = content("app.conf", "new\n", "0600");
        var state = Rounds.observe(host, copy, call);
        var some = (Change.Some<PathState>) copy.diff(state, call);
        Rounds.undo(host, copy.undo(state, call, some));
        assertThat(there).hasContent("old\n");
    }

    @Test
    void a_file_that_its_check_refuses_never_takes_its_place() throws Exception {
        Path there = Files.writeString(directory.resolve("app.conf"), "good\n");
        ModuleCall<CopyArguments> call = content("app.conf", "bad\n", "0644", Optional.of("grep -q good %s"));
        assertThatThrownBy(() -> Rounds.run(host, copy, call))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("rejected the new file");
        assertThat(there).hasContent("good\n");
        ModuleCall<CopyArguments> good = content("app.conf", "very good\n", "0644", Optional.of("grep -q good %s"));
        var round = Rounds.run(host, copy, good);
        assertThat(there).hasContent("very good\n");
        Rounds.undo(host, round.undo());
        assertThat(there).hasContent("good\n");
        assertThat(names()).containsExactly("app.conf");
    }

    @Test
    void a_link_in_the_way_of_a_file_comes_back() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("prog"), Path.of("prog-1"));
        var round = Rounds.run(host, copy, content("prog", "x", "0755"));
        assertThat(Files.isSymbolicLink(link)).isFalse();
        Rounds.undo(host, round.undo());
        assertThat(Files.readSymbolicLink(link)).isEqualTo(Path.of("prog-1"));
    }

    @Test
    void folders_come_with_those_above_them_and_go_with_them_unless_used() throws Exception {
        ModuleCall<FileArguments> call = path("a/b c/d", FileArguments.State.DIRECTORY, Optional.empty(), "0750");
        var round = Rounds.run(host, file, call);
        assertThat(mode(directory.resolve("a/b c/d"))).isEqualTo("rwxr-x---");
        assertThat(mode(directory.resolve("a/b c"))).isEqualTo("rwxr-x---");
        assertThat(mode(directory.resolve("a"))).isEqualTo("rwxr-x---");
        Rounds.undo(host, round.undo());
        assertThat(names()).isEmpty();
        var again = Rounds.run(host, file, call);
        Files.writeString(directory.resolve("a/used"), "");
        Rounds.undo(host, again.undo());
        assertThat(names()).containsExactly("a", "a/used");
    }

    @Test
    void a_number_that_is_no_users_does_not_become_the_group_that_is_named() throws Exception {
        FileArguments args = new FileArguments(
                directory.toString(),
                Optional.of(FileArguments.State.DIRECTORY),
                Optional.empty(),
                Optional.of("4000111"),
                Optional.of("root"),
                Optional.empty(),
                false,
                false,
                true,
                Optional.empty(),
                Optional.empty());
        PathState state = Rounds.observe(host, file, ModuleCall.of(args));
        assertThat(state.owner().orElseThrow().uid()).isEqualTo(4000111);
        assertThat(state.group().orElseThrow().gid()).isZero();
    }

    @Test
    void what_is_removed_is_kept_until_it_is_put_back() throws Exception {
        Files.createDirectories(directory.resolve("data/deep"));
        Files.writeString(directory.resolve("data/deep/file"), "x");
        ModuleCall<FileArguments> call = path("data", FileArguments.State.ABSENT, Optional.empty(), "");
        var round = Rounds.run(host, file, call);
        assertThat(directory.resolve("data")).doesNotExist();
        Rounds.undo(host, round.undo());
        Rounds.undo(host, round.undo());
        assertThat(directory.resolve("data/deep/file")).hasContent("x");
        assertThat(names()).containsExactly("data", "data/deep", "data/deep/file");
    }

    @Test
    void what_something_makes_anew_gives_way_to_what_was_removed_there() throws Exception {
        Path data = Files.createDirectories(directory.resolve("data"));
        Files.writeString(data.resolve("file"), "x");
        ModuleCall<FileArguments> call = path("data", FileArguments.State.ABSENT, Optional.empty(), "");
        var round = Rounds.run(host, file, call);
        Files.createDirectories(data);
        Files.writeString(data.resolve("made"), "by a service that was started without it");
        Rounds.undo(host, round.undo());
        Rounds.undo(host, round.undo());
        assertThat(data.resolve("file")).hasContent("x");
        assertThat(data.resolve("made")).doesNotExist();
        for (Step step : ((Undo.Steps) round.undo()).tidy()) {
            Rounds.take(host, step);
        }
        assertThat(names()).containsExactly("data", "data/file");
    }

    @Test
    void what_a_killed_run_had_removed_outlives_the_next_one_and_what_was_half_made() throws Exception {
        Path data = Files.writeString(directory.resolve("data"), "original");
        ModuleCall<FileArguments> call = path("data", FileArguments.State.ABSENT, Optional.empty(), "");
        var killed = Rounds.run(host, file, call);
        Files.writeString(data, "half made");
        var next = Rounds.run(host, file, call);
        Rounds.undo(host, next.undo());
        assertThat(data).hasContent("half made");
        Files.delete(data);
        Rounds.undo(host, killed.undo());
        assertThat(data).hasContent("original");
        assertThat(names()).containsExactly("data");
    }

    @Test
    void a_file_that_is_changed_and_then_removed_and_made_anew_comes_back_step_by_step() throws Exception {
        Path there = Files.writeString(directory.resolve("app.conf"), "first\n");
        ModuleCall<FileArguments> gone = path("app.conf", FileArguments.State.ABSENT, Optional.empty(), "");
        List<Undo> done = new ArrayList<>();
        done.add(Rounds.run(host, copy, content("app.conf", "second\n", "0644")).undo());
        done.add(Rounds.run(host, file, gone).undo());
        done.add(Rounds.run(host, copy, content("app.conf", "third\n", "0644")).undo());
        done.add(Rounds.run(host, copy, content("app.conf", "fourth\n", "0644")).undo());
        done.add(Rounds.run(host, file, gone).undo());
        for (Undo undo : done.reversed()) {
            Rounds.undo(host, undo);
        }
        assertThat(there).hasContent("first\n");
        assertThat(names()).containsExactly("app.conf");
    }

    @Test
    void when_nobody_goes_back_any_more_nothing_that_was_kept_stays() throws Exception {
        Files.writeString(directory.resolve("app.conf"), "first\n");
        ModuleCall<FileArguments> gone = path("app.conf", FileArguments.State.ABSENT, Optional.empty(), "");
        Rounds.run(host, copy, content("app.conf", "second\n", "0644"));
        Rounds.run(host, copy, content("app.conf", "third\n", "0644"));
        Rounds.run(host, file, gone);
        Rounds.run(host, copy, content("app.conf", "fourth\n", "0644"));
        var last = (Undo.Steps) Rounds.run(host, file, gone).undo();
        for (Step step : last.tidy()) {
            Rounds.take(host, step);
        }
        assertThat(names()).isEmpty();
    }

    @Test
    void a_second_change_that_was_only_begun_leaves_what_the_first_one_kept() throws Exception {
        Path there = Files.writeString(directory.resolve("app.conf"), "first\n");
        var second = Rounds.run(host, copy, content("app.conf", "second\n", "0644"));
        ModuleCall<CopyArguments> call = content("app.conf", "third\n", "0644");
        var state = Rounds.observe(host, copy, call);
        var some = (Change.Some<PathState>) copy.diff(state, call);
        Rounds.undo(host, copy.undo(state, call, some));
        Rounds.undo(host, second.undo());
        assertThat(there).hasContent("first\n");
    }

    @Test
    void a_link_changes_in_one_step_and_back() throws Exception {
        Path link = directory.resolve("current");
        var first = Rounds.run(host, file, path("current", FileArguments.State.LINK, Optional.of("v 1"), ""));
        assertThat(first.acts().getFirst().description()).isEqualTo("link → v 1, " + ownership(directory));
        var second = Rounds.run(host, file, path("current", FileArguments.State.LINK, Optional.of("v 2"), ""));
        assertThat(second.acts().getFirst().description()).isEqualTo("link v 1 → v 2");
        assertThat(second.acts().getFirst().details())
                .containsEntry("before", "link:v 1")
                .containsEntry("target", "v 2");
        assertThat(Files.readSymbolicLink(link)).isEqualTo(Path.of("v 2"));
        Rounds.undo(host, second.undo());
        assertThat(Files.readSymbolicLink(link)).isEqualTo(Path.of("v 1"));
        Rounds.undo(host, first.undo());
        assertThat(Files.exists(link, LinkOption.NOFOLLOW_LINKS)).isFalse();
    }

    @Test
    void a_file_goes_into_a_folder_by_its_own_name() {
        assertThat(Arguments.of(CopyArguments.class, "{src: files/a.conf, dest: /etc/app/}")
                        .at())
                .returns("/etc/app/a.conf", FileDestinationArguments::dest);
        assertThat(Arguments.of(GetUrlArguments.class, "{url: 'http://h/d/a.tgz?b=/c', dest: /o/}"))
                .returns("/o/a.tgz", GetUrlArguments::dest);
        assertThatThrownBy(() -> Arguments.of(TemplateArguments.class, "{src: a.mustache, dest: /etc/}"))
                .hasStackTraceContaining("must not end with `/`");
    }

    @Test
    void a_file_of_the_host_is_copied_there_when_it_is_another_one() throws Exception {
        Path source = directory.resolve("new app");
        Path dest = Files.createDirectory(directory.resolve("bin")).resolve("new app");
        ModuleCall<CopyArguments> call = Arguments.call(
                CopyArguments.class,
                "{host_src: '%s', dest: '%s/', mode: '0755', validate: 'grep -q 7 %%s'}"
                        .formatted(source, dest.getParent()));
        assertThat(Rounds.diff(host, copy, call)).isInstanceOf(Change.Blocked.class);
        Files.writeString(source, "7");
        var made = Rounds.run(host, copy, call);
        assertThat(dest).hasContent("7").isExecutable();
        assertThat(made.acts().getFirst().description())
                .isEqualTo("new, from " + source + ", 0755, " + ownership(dest));
        assertThat(Rounds.diff(host, copy, call)).isInstanceOf(Change.None.class);
        Files.writeString(source, "8");
        assertThatThrownBy(() -> Rounds.run(host, copy, call))
                .hasStackTraceContaining("the 'validate' command rejected");
        assertThat(dest).hasContent("7");
        Files.writeString(source, "78");
        Rounds.undo(host, Rounds.run(host, copy, call).undo());
        assertThat(dest).hasContent("7");
        Files.writeString(source, "7");
        Rounds.undo(host, made.undo());
        assertThat(dest.getParent()).isEmptyDirectory();
    }

    @Test
    void a_copy_within_the_host_is_planned_on_what_earlier_tasks_make() throws Exception {
        ModuleCall<CopyArguments> call =
                Arguments.call(CopyArguments.class, "{host_src: %s/a, dest: %s/b}".formatted(directory, directory));
        Files.writeString(directory.resolve("a"), "same");
        Files.writeString(directory.resolve("b"), "same");
        assertThat(planned(copy, call, List.of())).isInstanceOf(Change.None.class);
        var first = (Change.Some<PathState>) Rounds.diff(host, copy, content("a", "new", "0644"));
        assertThat(planned(copy, call, new ArrayList<>(first.acts()))).isInstanceOf(Change.Some.class);
    }

    @Test
    void a_link_takes_the_place_of_a_file_by_force_and_gives_it_back() throws Exception {
        Path at = Files.writeString(directory.resolve("f"), "old");
        assertThat(Rounds.diff(host, file, file("state: link, src: there"))).isInstanceOf(Change.Blocked.class);
        var round = Rounds.run(host, file, file("state: link, src: there, force: true, follow: false"));
        assertThat(Files.readSymbolicLink(at)).isEqualTo(Path.of("there"));
        Rounds.undo(host, round.undo());
        assertThat(at).hasContent("old").isRegularFile();
        assertThat(names()).containsExactly("f");
    }

    @Test
    void a_link_is_looked_through_unless_the_task_says_otherwise() throws Exception {
        Files.createDirectory(directory.resolve("d"));
        Files.createSymbolicLink(directory.resolve("f"), Path.of("d"));
        assertThat(Rounds.diff(host, file, file("state: directory"))).isInstanceOf(Change.None.class);
        assertThat(Rounds.diff(host, file, file("state: directory, follow: false")))
                .isInstanceOf(Change.Blocked.class);
    }

    @Test
    void rights_are_given_to_whatever_is_there() throws Exception {
        Path at = Files.createDirectory(directory.resolve("f"));
        Files.createDirectory(at.resolve("in"));
        var round = Rounds.run(host, file, file("mode: '0700'"));
        assertThat(mode(at)).isEqualTo("rwx------");
        assertThat(round.result().fields()).containsEntry("state", new Value.Text("directory"));
        Rounds.run(host, file, file("mode: '0711', recurse: true"));
        assertThat(mode(at.resolve("in"))).isEqualTo("rwx--x--x");
        assertThat(Rounds.diff(host, file, file("mode: '0700', state: file"))).isInstanceOf(Change.Blocked.class);
    }

    @Test
    void a_touched_file_is_made_once_and_keeps_what_it_holds() throws Exception {
        String touch = "state: touch, modification_time: preserve, access_time: preserve, mode: ";
        Path at = directory.resolve("f");
        var made = Rounds.run(host, file, file(touch + "'0640'"));
        assertThat(at).isEmptyFile();
        assertThat(made.result().fields()).containsEntry("state", new Value.Text("file"));
        Files.writeString(at, "log");
        assertThat(Rounds.diff(host, file, file(touch + "'0640'"))).isInstanceOf(Change.None.class);
        var privileges = Rounds.run(host, file, file(touch + "'0600'"));
        assertThat(mode(at)).isEqualTo("rw-------");
        Rounds.undo(host, privileges.undo());
        assertThat(mode(at)).isEqualTo("rw-r-----");
        assertThat(at).hasContent("log");
        Rounds.undo(host, made.undo());
        assertThat(at).hasContent("log");
        assertThatThrownBy(() -> file("state: touch")).hasStackTraceContaining("add `modification_time: preserve`");
    }

    @Test
    void rights_hold_for_all_that_is_in_a_folder_and_come_back_one_by_one() throws Exception {
        Files.createDirectories(directory.resolve("d/e"));
        Path odd = Files.writeString(directory.resolve("d/e/odd\nname"), "");
        Files.setPosixFilePermissions(odd, PosixFilePermissions.fromString("rw-rw-rw-"));
        Files.setPosixFilePermissions(directory.resolve("d"), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(directory.resolve("d/e"), PosixFilePermissions.fromString("rwxrwxr-x"));
        var round = Rounds.run(host, file, path("d", FileArguments.State.DIRECTORY, Optional.empty(), "0700", true));
        assertThat(round.acts().getFirst().description()).isEqualTo("0755 → 0700, 2 entries in it");
        assertThat(mode(odd)).isEqualTo("rwx------");
        Rounds.undo(host, round.undo());
        assertThat(mode(odd)).isEqualTo("rw-rw-rw-");
        assertThat(mode(directory.resolve("d/e"))).isEqualTo("rwxrwxr-x");
        assertThat(mode(directory.resolve("d"))).isEqualTo("rwxr-xr-x");
    }

    @Test
    void a_folder_loses_bits_that_chmod_alone_would_leave() throws Exception {
        Path d = Files.createDirectory(directory.resolve("d"));
        new ProcessBuilder("chmod", "2755", d.toString()).start().waitFor();
        var round = Rounds.run(host, file, path("d", FileArguments.State.DIRECTORY, Optional.empty(), "0755"));
        assertThat(round.acts().getFirst().description()).isEqualTo("2755 → 0755");
    }

    @Test
    void a_missing_folder_blocks_a_copy_until_an_earlier_task_is_planned_to_make_it() throws Exception {
        ModuleCall<CopyArguments> call = content("x/y/app.conf", "a\n", "0644");
        PathState now = Rounds.observe(host, copy, call);
        assertThat(copy.diff(now, call))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).startsWith("no such directory: "));
        ModuleCall<FileArguments> folders = path("x/y", FileArguments.State.DIRECTORY, Optional.empty(), "");
        var made = (Change.Some<PathState>) Rounds.diff(host, file, folders);
        PathState then = copy.predict(now, call, made.acts());
        var planned = (Change.Some<PathState>) copy.diff(then, call);
        Rounds.run(host, file, folders);
        assertThat(Rounds.run(host, copy, call).acts()).isEqualTo(planned.acts());
    }

    @Test
    void the_second_of_two_tasks_on_one_file_is_planned_on_what_the_first_leaves() throws Exception {
        ModuleCall<CopyArguments> first = content("f", "a\nb\n", "0644");
        ModuleCall<CopyArguments> second = content("f", "a\nb\nc\n", "0600");
        var one = (Change.Some<PathState>) Rounds.diff(host, copy, first);
        PathState seen = Rounds.observe(host, copy, second);
        var two = (Change.Some<PathState>) copy.diff(copy.predict(seen, second, one.acts()), second);
        assertThat(two.acts().getFirst().description()).isEqualTo("content, 2 → 3 lines, 0644 → 0600");
        Rounds.run(host, copy, first);
        assertThat(Rounds.run(host, copy, second).acts()).isEqualTo(two.acts());
    }

    @Test
    void bytes_that_are_no_text_are_compared_and_not_shown() throws Exception {
        Path there = directory.resolve("bin");
        Files.write(there, new byte[] {0, 1, (byte) 0xff});
        var change = (Change.Some<PathState>) Rounds.diff(host, copy, content("bin", "text", "0644"));
        assertThat(change.acts().getFirst().difference()).isEmpty();
        assertThat(change.acts().getFirst().description()).startsWith("content, 3 bytes → 4 bytes");
    }

    @Test
    void a_private_key_is_not_shown_even_where_nobody_marked_it() throws Exception {
        Files.writeString(directory.resolve("key"), "-----BEGIN PRIVATE KEY-----\nabc\n", StandardCharsets.UTF_8);
        var change = (Change.Some<PathState>) Rounds.diff(host, copy, content("key", "new", "0600"));
        assertThat(change.toString()).doesNotContain("abc");
    }

    @Test
    void a_large_file_that_has_no_room_is_not_begun() throws Exception {
        ModuleCall<CopyArguments> call = content("large", "x".repeat(1_000_000), "0644");
        String full = """
            stat() { case $1 in -f) echo 100 4096 ;; *) command stat "$@" ;; esac; }
            """;
        assertThat(copy.diff(seen(call, full, Map.of()), call))
                .isEqualTo(new Change.Blocked<>(
                        directory + " has 409.6 kB free, but " + directory + "/large needs 1 MB",
                        "free up disk space and try again",
                        Change.Lifted.BY_PROGRAMS));
        assertThat(Rounds.diff(host, copy, call)).isInstanceOf(Change.Some.class);
    }

    /** The state where the host has a function in the place of a program. */
    private PathState seen(ModuleCall<CopyArguments> call, String function, Map<String, Value> variables)
            throws Exception {
        var look = (ObservationMethod.Scripted<PathState>) copy.observe(call);
        Script script = look.script();
        return look.reader()
                .read(host.run(new Script(
                        function + script.text(), script.parameters(), new TreeMap<>(variables), script.deadline())));
    }

    /**
     * Only a real root can make a file immutable, so a file stands in for it that nobody may write
     * to either, and a function for the program that tells.
     */
    @Test
    void what_is_immutable_is_left_to_a_person() throws Exception {
        ModuleCall<CopyArguments> call = content("/proc/sys/kernel/ostype", "other\n", "0644");
        String lsattr = "lsattr() { echo \"----i---------e------- $3\"; }\n";
        Map<String, Value> root = Map.of("rappel_id", new Value.Text("uid=0(root) gid=0(root)"));
        assertThat(copy.diff(seen(call, lsattr, root), call))
                .isEqualTo(new Change.Blocked<>(
                        "/proc/sys/kernel/ostype has the immutable attribute and cannot be changed, even by root",
                        "to allow the change, run `chattr -i" + " /proc/sys/kernel/ostype` on the host",
                        Change.Lifted.BY_PROGRAMS));
    }

    /** The planned change of a task; its acts are added to those of earlier tasks. */
    private <A extends Record> Change<PathState> planned(
            Module<A, PathState> module, ModuleCall<A> call, List<Act> earlier) throws Exception {
        PathState seen = Rounds.observe(host, module, call);
        Change<PathState> change = module.diff(module.predict(seen, call, earlier), call);
        if (change instanceof Change.Some<PathState> some) {
            earlier.addAll(some.acts());
        }
        return change;
    }

    @Test
    void what_goes_through_a_link_that_a_play_turns_is_planned_as_it_is_done() throws Exception {
        ModuleCall<CopyArguments> conf = content("current/app.conf", "same\n", "0644");
        for (String release : List.of("releases/5", "releases/6")) {
            ModuleCall<FileArguments> made = path(release, FileArguments.State.DIRECTORY, Optional.empty(), "0755");
            ModuleCall<FileArguments> current = path("current", FileArguments.State.LINK, Optional.of(release), "");
            ModuleCall<FileArguments> privileges =
                    path("current", FileArguments.State.DIRECTORY, Optional.empty(), "0700");
            List<Act> planned = new ArrayList<>();
            planned(file, made, planned);
            planned(file, current, planned);
            planned(copy, conf, planned);
            planned(file, privileges, planned);
            List<Act> done = new ArrayList<>(Rounds.run(host, file, made).acts());
            done.addAll(Rounds.run(host, file, current).acts());
            done.addAll(Rounds.run(host, copy, conf).acts());
            done.addAll(Rounds.run(host, file, privileges).acts());
            assertThat(planned).isEqualTo(done);
        }
        List<Act> back = new ArrayList<>();
        planned(file, path("current", FileArguments.State.LINK, Optional.of("releases/5"), ""), back);
        assertThat(planned(copy, conf, back))
                .as("nobody has looked there")
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        blocked -> assertThat(blocked.lifted()).isEqualTo(Change.Lifted.BY_ACTS));
    }

    @Test
    void a_folder_made_by_one_name_is_there_by_its_other_name_too() throws Exception {
        Files.createDirectory(directory.resolve("run"));
        Files.createSymbolicLink(directory.resolve("old"), Path.of("run"));
        List<Act> planned = new ArrayList<>();
        for (String name : List.of("old/a", "run/b")) {
            planned(file, path(name, FileArguments.State.DIRECTORY, Optional.empty(), "0755"), planned);
        }
        for (String name : List.of("run/a/f", "old/b/f")) {
            assertThat(planned(copy, content(name, "x", "0644"), planned)).isInstanceOf(Change.Some.class);
        }
        assertThat(planned(file, path("old/b/f", FileArguments.State.ABSENT, Optional.empty(), ""), planned))
                .isInstanceOf(Change.Some.class);
        assertThat(planned(copy, content("run/b/f", "x", "0644"), planned)).isInstanceOf(Change.Some.class);
    }

    private static String ownership(Path path) throws IOException {
        PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
        return attributes.owner().getName() + ":" + attributes.group().getName();
    }
}
