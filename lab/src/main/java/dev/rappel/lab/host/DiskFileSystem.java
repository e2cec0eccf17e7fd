package dev.rappel.lab.host;

import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The file system on a host's own disks. */
public enum DiskFileSystem {
    EXT4("e2fsprogs"),
    XFS("xfsprogs");

    private final String toolsPackage;

    DiskFileSystem(String toolsPackage) {
        this.toolsPackage = toolsPackage;
    }

    /** @throws Failure USAGE if the type is unknown */
    public static DiskFileSystem of(String type) throws Failure {
        return Stream.of(values())
                .filter(fileSystem -> fileSystem.type().equals(type))
                .findFirst()
                .orElseThrow(() -> Failure.of(Failure.Kind.USAGE, "unsupported file system '" + type + "'")
                        .help("use ext4 or xfs"));
    }

    /** Returns the name that {@code mount -t} takes. */
    public String type() {
        return name().toLowerCase(Locale.ROOT);
    }

    String mkfs() {
        return "mkfs." + type();
    }

    /** Installs mkfs on this machine if it is missing. */
    void requireTools(LocalAptInstaller installer) throws Failure, InterruptedException {
        if (installer.machine().has(mkfs())) {
            return;
        }
        if (!installer.possible()) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot create the lab's disks: " + mkfs() + " is not installed")
                    .help("install the package " + toolsPackage);
        }
        installer.install(List.of(toolsPackage));
    }
}
