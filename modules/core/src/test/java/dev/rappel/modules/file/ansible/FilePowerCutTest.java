package dev.rappel.modules.file.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Undo;
import dev.rappel.testkit.LoopDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a file module or its rollback has reported is on disk. */
@Tag("shell")
class FilePowerCutTest extends UndoFixture {
    private static final String LISTING =
            "cd disk/etc; find . -printf '%p %y %m %l\\n' | sort; find . -type f -exec cat {} +";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        copy | dest: @/disk/etc/f, content: new
        copy | dest: @/disk/etc/other, src: @/disk/etc/f, remote_src: true
        file | path: @/disk/etc/f, state: absent
        file | path: @/disk/etc/f, mode: '0600'
        file | path: @/disk/etc/a/b, state: directory
        file | path: @/disk/etc/l, src: f, state: link
        """)
    void a_change_and_its_rollback_survive(String module, String arguments) throws Exception {
        LoopDisk disk = LoopDisk.at(directory.resolve("disk"));
        try {
            sh("mkdir disk/etc; echo old > disk/etc/f; chmod 644 disk/etc/f");
            disk.settle();
            String before = sh(LISTING);

            Undo undo = module.equals("copy") ? change(copy, arguments) : change(file, arguments);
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
