package dev.rappel.modules.file.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.file.CopyArguments;
import dev.rappel.modules.file.CopyModule;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code unarchive} with the tar and unzip of this machine, and its rollback. */
@Tag("shell")
class UnarchiveHereTest {
    /** Odd names, a link, a second name, an empty folder, and one that no entry names. */
    private static final String TREE = """
        mkdir -p app/bin 'app/a b' app/empty app/deep/er
        echo one > app/bin/run
        chmod 750 app/bin/run
        printf 'x' > "app/a b/"'q"ü\\x
        y'
        ln -s bin/run app/link
        ln app/bin/run app/second
        echo deep > app/deep/er/file
        : > app/none
        """;

    private static final String LISTING =
            "cd \"$1\" && find . -mindepth 1 -printf '%y %m %P %l\\n' | sort; cat bin/run 2>/dev/null || :";

    @TempDir
    Path directory;

    @TempDir
    Path notes;

    private final UnarchiveModule module = new UnarchiveModule();
    private LocalHost host;
    private Path dest;

    @BeforeEach
    void host() throws Exception {
        host = new LocalHost(notes);
        dest = Files.createDirectory(directory.resolve("dest"));
    }

    private String sh(String text, Path where) throws Exception {
        ScriptResult reply = host.run(
                Script.of("cd \"$1\" || exit\n" + text, Duration.ofMinutes(1), new Value.Text(where.toString())));
        assertThat(reply.ok()).as(reply.err()).isTrue();
        return reply.out();
    }

    /** Packs what a script makes. */
    private Path tar(String tree, String words) throws Exception {
        Path from = Files.createTempDirectory(directory, "from");
        sh(tree + "\ntar " + words, from);
        return from.resolve("a.tar");
    }

    private ModuleCall<UnarchiveArguments> sent(Path archive, String yaml) throws Exception {
        UnarchiveArguments args =
                Arguments.of(UnarchiveArguments.class, "{src: " + archive + ", dest: " + dest + yaml + "}");
        return new ModuleCall<>(
                args,
                Map.of(),
                Map.of(),
                Map.of("src", new FileContent.Local(archive, Sha256.of(archive), Files.size(archive))),
                Set.of(),
                Optional.empty());
    }

    private String state() throws Exception {
        return sh(LISTING, dest);
    }

    @Test
    void a_program_is_installed_from_the_archive_in_one_plan_with_it() throws Exception {
        ModuleCall<UnarchiveArguments> unpack = sent(tar(TREE, "-cf a.tar app"), "");
        CopyModule copy = new CopyModule();
        ModuleCall<CopyArguments> install =
                Arguments.call(CopyArguments.class, "{host_src: %s/app/bin/run, dest: %s/}".formatted(dest, directory));
        PathState seen = Rounds.observe(host, copy, install);
        assertThat(copy.diff(seen, install)).isInstanceOf(Change.Blocked.class);
        var first = (Change.Some<UnpackedState>) Rounds.diff(host, module, unpack);
        var planned = (Change.Some<PathState>) copy.diff(copy.predict(seen, install, first.acts()), install);
        Rounds.run(host, module, unpack);
        var done = Rounds.run(host, copy, install);
        assertThat(directory.resolve("run")).hasContent("one");
        assertThat(done.acts().getFirst().line())
                .isEqualTo(planned.acts().getFirst().line());
    }

    @ParameterizedTest
    @CsvSource({"-cf, tar", "-czf, gzip", "-cJf, xz", "-cjf, bzip2", "--zstd -cf, zstd"})
    void a_tar_is_unpacked_once_and_taken_back(String how, String program) throws Exception {
        assumeFalse(sh("command -v " + program + " || :", dest).isEmpty(), program + " is not installed");
        Path archive = tar(TREE, how + " a.tar app/deep/er/file app/bin app/a* app/[elns]*");
        ModuleCall<UnarchiveArguments> call = sent(archive, ", extra_opts: [--strip-components=1]");
        var round = Rounds.run(host, module, call);
        assertThat(round.acts().getFirst().description()).contains("a.tar: 6 new, ");
        assertThat(state())
                .contains("f 750 bin/run", "l 777 link bin/run", "d 755 empty", "\none\n")
                .doesNotContain("rappel");
        Rounds.undo(host, round.undo());
        Rounds.undo(host, round.undo());
        assertThat(state()).isEmpty();
    }

    @Test
    void what_was_there_comes_back() throws Exception {
        sh("mkdir bin own; echo old > bin/run; chmod 4711 bin/run; echo mine > own/file; ln -s own link", dest);
        String before = state();
        Path archive = tar(TREE, "-cf a.tar -C app .");
        var round = Rounds.run(host, module, sent(archive, ", mode: '0640'"));
        assertThat(round.acts().getFirst().description()).contains("a.tar: 4 new, 2 replaced, ");
        assertThat(state()).contains("f 640 bin/run", "d 755 bin", "d 750 empty", "f 644 own/file");
        sh(": > empty/used", dest);
        Rounds.undo(host, round.undo());
        Rounds.undo(host, round.undo());
        assertThat(notes).isEmptyDirectory();
        assertThat(state()).contains("f 644 empty/used");
        Files.delete(dest.resolve("empty/used"));
        Files.delete(dest.resolve("empty"));
        assertThat(state()).isEqualTo(before);
        for (Step step : ((Undo.Steps) round.undo()).tidy()) {
            Rounds.take(host, step);
        }
        assertThat(notes).isEmptyDirectory();
    }

    @Test
    void two_changes_are_taken_back_one_after_the_other() throws Exception {
        Path run = Files.createDirectory(dest.resolve("bin")).resolve("run");
        Files.writeString(run, "old\n");
        ModuleCall<UnarchiveArguments> call = sent(tar(TREE, "-cf a.tar -C app bin"), "");
        var first = Rounds.run(host, module, call);
        Files.writeString(run, "two\n");
        var second = Rounds.run(host, module, call);
        Rounds.undo(host, second.undo());
        assertThat(run).hasContent("two\n");
        Rounds.undo(host, first.undo());
        assertThat(run).hasContent("old\n");
    }

    @Test
    void another_content_of_the_same_size_is_noticed() throws Exception {
        Path archive = tar(TREE, "-cf a.tar app");
        ModuleCall<UnarchiveArguments> call = Arguments.call(
                UnarchiveArguments.class, "{host_src: " + archive + ", dest: " + dest + ", exclude: [app/deep]}");
        Rounds.run(host, module, call);
        assertThat(dest.resolve("app/deep")).doesNotExist();
        Files.writeString(dest.resolve("app/bin/run"), "two\n");
        var round = Rounds.run(host, module, call);
        assertThat(dest.resolve("app/bin/run")).hasContent("one\n");
        Rounds.undo(host, round.undo());
        assertThat(dest.resolve("app/bin/run")).hasContent("two\n");
        assertThat(archive).exists();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--owner=daemon:4321 --group=daemon:4321",
                "'--owner=no such user:4321' --group=nobody-knows:1",
                "--owner=daemon --group=daemon --numeric-owner"
            })
    void the_plan_shows_the_owner_and_group_that_the_files_get(String recorded) throws Exception {
        Path archive = tar("touch file", recorded + " -cf a.tar file");
        for (String options : List.of("", ", extra_opts: [--no-same-owner]", ", extra_opts: [--numeric-owner]")) {
            var round = Rounds.run(host, module, sent(archive, options));

            assertThat(round.acts().getFirst().description()).endsWith("1 new, " + sh("find file -printf %u:%g", dest));
            Rounds.undo(host, round.undo());
        }
    }

    @Test
    void a_zip_is_unpacked_too() throws Exception {
        Path archive = directory.resolve("a.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (String name : new String[] {"a b/", "a b/c d.txt", "c"}) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(name.endsWith("/") ? new byte[0] : name.getBytes(StandardCharsets.UTF_8));
            }
        }
        var round = Rounds.run(host, module, sent(archive, ", exclude: [c]"));
        assertThat(dest.resolve("a b/c d.txt")).hasContent("a b/c d.txt");
        assertThat(dest.toFile().list()).containsExactly("a b");
        Rounds.undo(host, round.undo());
        assertThat(dest).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo x > out; tar -cPf a.tar --transform 's,^,../,' out",
                "echo x > out; tar -cPf a.tar --transform 's,^,/tmp/,' out",
                "ln -s /tmp d; tar -cf a.tar d; rm d; mkdir d; echo x > d/out; tar -rf a.tar d/out",
            })
    void an_archive_that_leaves_the_folder_is_refused(String making) throws Exception {
        Path archive = tar(making, "-tf a.tar");
        assertThat(Rounds.diff(host, module, sent(archive, "")))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).contains("outside the destination"));
    }

    @Test
    void a_link_of_the_host_is_not_written_over() throws Exception {
        Path archive = tar(TREE, "-cf a.tar -C app bin");
        Files.createSymbolicLink(dest.resolve("bin"), notes);
        assertThat(Rounds.diff(host, module, sent(archive, "")))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).endsWith("would write outside `dest`"));
        Files.delete(dest.resolve("bin"));
        Files.writeString(dest.resolve("bin"), "");
        assertThat(Rounds.diff(host, module, sent(archive, "")))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).contains("is not a directory"));
        assertThat(Rounds.diff(host, module, sent(archive, ", creates: " + dest + "/bin")))
                .isInstanceOf(Change.None.class);
    }

    @Test
    void what_is_no_archive_says_so() throws Exception {
        Path archive = Files.writeString(directory.resolve("a.tar"), "no tar");
        assertThat(org.assertj.core.api.Assertions.catchThrowable(() -> Rounds.diff(host, module, sent(archive, ""))))
                .hasMessageContaining("cannot read the archive " + archive);
    }
}
