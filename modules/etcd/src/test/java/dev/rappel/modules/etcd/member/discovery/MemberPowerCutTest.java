package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import dev.rappel.modules.systemd.DependentUnits;
import dev.rappel.testkit.LoopDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a script has done to a member's files is on disk when it ends. */
@Tag("shell")
class MemberPowerCutTest {
    private static final String LISTING =
            "find . -printf '%p %y %m %l\\n' | sort; find . -type f | sort | xargs -r cat";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        keep.sh          | echo old > f                      | @/f @/.f.rappel-3.7
        note.sh          | echo old > f                      | @/notes/etcd.3.7 new 00 @/f 3.6
        restore-copy.sh  | echo new > f; echo old > b        | @/f @/b
        activate.sh      | echo old > f; echo new > s        | @/f @/s @/f.1
        deactivate.sh    | echo new > f; echo old > f.1      | @/f @/f.1
        add-binary.sh    | echo old > f; echo new > s        | @/tool @/s @/f
        remove-binary.sh | echo new > tool                   | @/tool
        link.sh          | ln -s a current                   | @/current b
        place.sh         | mkdir a; echo old > a/f; echo x > a/conf; ln -s a c; echo new > s | @/c/f @/s @/c/f.1 @/c b
        place.sh         | echo old > a; ln -s a f; echo new > s | @/f @/s @/f.1 @/f b
        unplace.sh       | mkdir b; echo b > b/.rappel-created | @/c b @/f.1
        folder.sh        | :                                 | @/a/b
        unstage.sh       | mkdir a; echo new > a/etcd        | @/a
        unstage.sh       | mkdir -p a/.rappel.1; : > a/.rappel.1/new | @/a
        remove-leftover.sh | echo old > f.1                  | @/f.1
        draft.sh         | echo old > etcd.yaml              | @/etcd.yaml
        job/membership/folders.sh     | :                        | 750 1:1 @/a
        job/membership/permissions.sh | mkdir a                  | 700 1:1 @/a
        job/membership/aside.sh | mkdir -p d/member ../w; echo log > ../w/0.wal | @/d @/../w @/d/removed-
        job/restore/replace.sh  | mkdir -p w ../d/restoring/data/member/wal; echo old > w/0.wal; echo new > ../d/restoring/data/member/wal/0.wal | @/../d @/w
        job/certificates/exchange.sh      | echo old > f; echo new > .f.rappel-new; echo old > k; echo new > .k.rappel-new | @/f @/k
        job/certificates/back.sh          | echo new > f; : > .f.rappel-before | @/f e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
        """)
    void a_finished_script_survives(String script, String files, String parameters) throws Exception {
        Path top = directory.resolve("disk");
        String text = ProbeScripts.FUNCTIONS
                + MemberScripts.withEditedFiles(script.contains("/") ? "/dev/rappel/modules/etcd/" + script : script);
        LoopDisk disk = LoopDisk.at(top);
        try {
            sh(top, files);
            disk.settle();
            String before = sh(top, LISTING);

            sh(
                    top,
                    "set -- " + parameters.replace("@", top.toString()) + "\n"
                            + text.replace("/var/lib/rappel", top + "/state"));
            String after = sh(top, LISTING);
            disk.cutPower();

            assertThat(sh(top, LISTING)).isEqualTo(after).isNotEqualTo(before);
        } finally {
            disk.unmount();
        }
    }

    @Test
    void stopped_dependents_are_known_after_a_boot_with_those_that_an_earlier_release_recorded() throws Exception {
        String lists = DependentUnits.LISTS.replace("/var/lib/rappel", "disk").replace("/run/rappel", "run");
        LoopDisk disk = LoopDisk.at(directory.resolve("disk"));
        try {
            sh(directory, "mkdir -p run/requires; echo a.service > run/requires/u");
            sh(directory, lists + "add_dependents requires/u b.service; rm -r run");
            disk.cutPower();
            assertThat(sh(directory, lists + "list_dependents requires/u; forget_dependents requires/u")
                            .lines())
                    .containsExactly("a.service", "b.service");
            disk.cutPower();
            assertThat(sh(directory, lists + "list_dependents requires/u")).isEmpty();
        } finally {
            disk.unmount();
        }
    }

    private static String sh(Path in, String script) throws Exception {
        return LocalCommand.of("sh", "-c", script).in(in).expect().out();
    }
}
