package dev.rappel.lab.host;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The disks of a host whose power can be cut: one for the root file system, and one for /var/lib/etcd, so that etcd's
 * fsyncs flush nothing else. Their images are in the lab's directory, and only the host's container mounts them.
 */
public record HostDisks(LabHost host) {
    private static final int KILLED_BY_SIGBUS = 128 + 7;

    boolean exist() {
        return Files.exists(typeFile());
    }

    /** Adds the disks to the host's first-boot files. */
    void configure(DiskFileSystem fileSystem) throws Failure {
        host.directory().write(typeFile(), fileSystem.type() + "\n");
    }

    static String bootScript() {
        return script("boot.sh");
    }

    /** Returns the {@code docker create} options that give access to the images, loop-control and the loop devices. */
    List<String> containerOptions() {
        return List.of(
                "--volume=" + images() + ":/rappel-disks",
                "--device-cgroup-rule=c 10:237 rwm",
                "--device-cgroup-rule=b 7:* rwm");
    }

    /** Creates empty disks, if the host is to have any. The first boot copies the host image onto them. */
    void format() throws Failure, InterruptedException {
        if (exist()) {
            DiskFileSystem fileSystem =
                    DiskFileSystem.of(host.directory().read(typeFile()).strip());
            LocalCommand.of(
                            "sh",
                            "-c",
                            script("format.sh"),
                            "sh",
                            images().resolve(host.container()).toString(),
                            fileSystem.mkfs())
                    .run()
                    .orFail("cannot create the disks of host " + host.name(), 5);
        }
    }

    /** Makes everything that has been written so far survive a power cut. Does nothing on a host without disks. */
    public void flush() throws Failure, InterruptedException {
        if (exist()) {
            host.execChecked("sync --file-system / /var/lib/etcd");
        }
    }

    /** Halts the host and discards what it has not flushed. The container must be restarted afterwards. */
    void cutPower() throws Failure, InterruptedException {
        LocalCommand.Result cut = host.exec(script("cut.sh"));
        // The script shuts its own file system down last, and dies if it then needs a page that is not in memory.
        if (cut.status() != KILLED_BY_SIGBUS) {
            cut.orFail("cannot cut the power of host " + host.name(), 5);
        }
    }

    private Path typeFile() {
        return host.directory().seed(host.name()).resolve("disks");
    }

    private Path images() {
        return host.directory().path().toAbsolutePath().resolve("disks").resolve(host.name());
    }

    private static String script(String name) {
        return ShellResource.text(HostDisks.class, "disks/" + name);
    }
}
