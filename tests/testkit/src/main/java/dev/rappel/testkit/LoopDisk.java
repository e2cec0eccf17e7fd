package dev.rappel.testkit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;

/**
 * An ext4 file system whose power can be cut. It commits only on request, and has no heuristic that flushes a renamed
 * file. A cut keeps all that the file system has submitted, so it is kinder than a real one. With {@code
 * -Ddisk.type=xfs} it is XFS.
 */
public final class LoopDisk {
    private static final boolean XFS = "xfs".equals(System.getProperty("disk.type"));
    private static final String FORMAT = XFS
            ? "truncate -s 300M \"$1.img\"; mkfs.xfs -q \"$1.img\""
            : "truncate -s 16M \"$1.img\"; mkfs.ext4 -q -E lazy_itable_init=0 \"$1.img\"";
    private static final String MOUNT =
            "mount -o loop," + (XFS ? "nouuid" : "commit=600,noauto_da_alloc") + " \"$1.img\" \"$1\"";

    private final Path directory;

    private LoopDisk(Path directory) {
        this.directory = directory;
    }

    /** Mounts a new disk at a path that does not exist yet. Skips the test where that is impossible. */
    public static LoopDisk at(Path directory) throws Failure, InterruptedException {
        LoopDisk disk = new LoopDisk(directory);
        LocalCommand.Result mounted =
                disk.shell("mkdir \"$1\"; " + FORMAT + "; " + MOUNT).run();
        assumeTrue(
                mounted.ok(),
                "cannot mount a loop device: " + mounted.err().strip().replace('\n', ' '));
        return disk;
    }

    /** Flushes everything, as time would. */
    public void settle() throws Failure, InterruptedException {
        shell("sync -f \"$1\"").expect();
    }

    /** Loses what has not been flushed. */
    public void cutPower() throws Failure, InterruptedException {
        shell("cp --sparse=always \"$1.img\" \"$1.cut\"; umount \"$1\"; mv \"$1.cut\" \"$1.img\"; " + MOUNT)
                .expect();
    }

    public void unmount() throws Failure, InterruptedException {
        shell("umount \"$1\"").expect();
    }

    private LocalCommand shell(String script) {
        return LocalCommand.of("sh", "-ec", script, "sh", directory.toString());
    }
}
