package dev.rappel.ansible.modules.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.ansible.modules.file.archive.AnsibleUnarchiveModule;
import dev.rappel.engine.module.Undo;
import dev.rappel.testkit.LoopDisk;
import java.io.OutputStream;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a file module or its rollback has reported is on disk. */
@Tag("shell")
class FilePowerCutTest extends UndoFixture {
    private static final String LISTING =
            "cd disk/etc; find . -printf '%p %y %m %U %l\\n' | sort; find . -type f | sort | xargs -r cat";

    private static final String FILES = """
        mkdir -p disk/etc/d/e new/sub; echo new > new/f; echo new > new/sub/g; tar -C new -cf a.tar f sub
        cd disk/etc; echo old > f; echo old > d/e/g; chmod 644 f; ln -s f link
        """;

    private Undo change(String module, String arguments) throws Exception {
        return switch (module) {
            case "copy" -> change(copy, arguments);
            case "file" -> change(file, arguments);
            default -> change(new AnsibleUnarchiveModule(), arguments);
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        copy | dest: @/disk/etc/f, content: new
        copy | dest: @/disk/etc/f, content: '-----BEGIN PRIVATE KEY-----'
        file | path: @/disk/etc/f, state: absent
        unarchive | src: @/a.tar, dest: @/disk/etc, remote_src: true
        """)
    void a_damaged_backup_is_refused_and_one_without_a_digest_is_restored(String module, String arguments)
            throws Exception {
        sh(FILES);
        String before = sh(LISTING);
        Undo undo = change(module, arguments);
        String after = sh(LISTING);
        String backup = sh("grep -rla 'old$' " + state);

        sh("sed -i 's/old$/bad/' " + backup);
        assertThat(inspect(undo)).anyMatch(finding -> finding.startsWith("no_backup "));
        assertThatThrownBy(() -> undo(undo));
        assertThat(sh(LISTING)).isEqualTo(after);

        sh("sed -i 's/bad$/old/' " + backup + "; find " + state + " -name '*.sha256' -delete");
        assertThat(undo(undo)).isEmpty();
        assertThat(sh(LISTING)).isEqualTo(before);
    }

    @Test
    void a_removed_file_that_was_still_being_written_is_restored() throws Exception {
        Undo undo;
        try (OutputStream log = Files.newOutputStream(directory.resolve("log"))) {
            undo = change(file, "path: @/log, state: absent");
            log.write('x');
        }
        assertThat(undo(undo)).isEmpty();
        assertThat(sh("cat log")).isEqualTo("x");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        copy | dest: @/disk/etc/f, content: new
        copy | dest: @/disk/etc/other, src: @/disk/etc/f, remote_src: true
        file | path: @/disk/etc/f, state: absent
        file | path: @/disk/etc/f, mode: '0600'
        file | path: @/disk/etc/a/b, state: directory
        file | path: @/disk/etc/l, src: f, state: link
        file | path: @/disk/etc/link, mode: '0600'
        file | path: @/disk/etc/link, src: f, state: link, owner: '1', follow: false
        file | path: @/disk/etc/h, src: @/disk/etc/f, state: hard
        file | path: @/disk/etc/d, state: directory, recurse: true, owner: '1', mode: '0700'
        file | path: @/disk/etc/d, state: absent
        unarchive | src: @/a.tar, dest: @/disk/etc, remote_src: true
        unarchive | src: @/a.tar, dest: @/disk/etc, remote_src: true, owner: '1', mode: '0700'
        """)
    void a_change_and_its_rollback_survive(String module, String arguments) throws Exception {
        LoopDisk disk = LoopDisk.at(directory.resolve("disk"));
        try {
            sh(FILES);
            disk.settle();
            String before = sh(LISTING);

            Undo undo = change(module, arguments);
            String after = sh(LISTING);
            disk.cutPower();
            assertThat(sh(LISTING)).isEqualTo(after).isNotEqualTo(before);

            assertThat(undo(undo)).isEmpty();
            disk.cutPower();
            assertThat(sh(LISTING)).isEqualTo(before);
        } finally {
            disk.unmount();
        }
    }

    @Test
    void the_disk_loses_a_change_that_nobody_has_flushed() throws Exception {
        LoopDisk disk = LoopDisk.at(directory.resolve("disk"));
        try {
            sh("echo old > disk/f");
            disk.settle();
            sh("echo new > disk/g; mv disk/g disk/f");
            disk.cutPower();
            assertThat(sh("cat disk/f")).isEqualTo("old");
        } finally {
            disk.unmount();
        }
    }
}
