package dev.rappel.modules.etcd.host.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.certificates.CertificateFilesModule;
import dev.rappel.testkit.LoopDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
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
        exchange.sh      | echo old > f; echo new > .f.rappel-new; echo old > k; echo new > .k.rappel-new | @/f @/k
        back.sh          | echo new > f; : > .f.rappel-before | @/f e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
        """)
    void a_finished_script_survives(String script, String files, String parameters) throws Exception {
        Path top = directory.resolve("disk");
        Class<?> owner =
                MemberScripts.class.getResource(script) == null ? CertificateFilesModule.class : MemberScripts.class;
        LoopDisk disk = LoopDisk.at(top);
        try {
            sh(top, files);
            disk.settle();
            String before = sh(top, LISTING);

            sh(top, "set -- " + parameters.replace("@", top.toString()) + "\n" + ScriptFactory.text(owner, script));
            String after = sh(top, LISTING);
            disk.cutPower();

            assertThat(sh(top, LISTING)).isEqualTo(after).isNotEqualTo(before);
        } finally {
            disk.unmount();
        }
    }

    private static String sh(Path in, String script) throws Exception {
        return LocalCommand.of("sh", "-c", script).in(in).expect().out();
    }
}
