package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;

/** Reads the CPU architecture of a release from the ELF header of its etcd binary. */
public final class ArchiveArchitectureReader {
    private static final int HEADER_BYTES = 20;
    private static final int BYTE_ORDER_OFFSET = 5;
    private static final int MACHINE_OFFSET = 18;

    private ArchiveArchitectureReader() {}

    /**
     * Returns the architecture as {@code uname -m} prints it, such as {@code x86_64}.
     *
     * @throws Failure of kind INVALID if the archive is not an etcd release
     */
    public static String of(FileContent.Local archive, LocalReleaseCache releases) throws Failure {
        FileContent.Local binary = releases.of(archive).binaries().get("etcd");
        try {
            byte[] header = new byte[0];
            if (binary != null) {
                try (InputStream in = Files.newInputStream(binary.file())) {
                    header = in.readNBytes(HEADER_BYTES);
                }
            }
            return machine(header);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read the etcd binary in " + archive.file())
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }

    /** Converts the output of {@code uname -m} to the architecture in the file name of a release. */
    public static String releaseName(String machine) {
        return switch (machine) {
            case "x86_64" -> "amd64";
            case "aarch64" -> "arm64";
            case "i386", "i486", "i586", "i686" -> "386";
            default -> machine.startsWith("armv") ? "arm" : machine;
        };
    }

    /** Parses an ELF header; throws for any other format. */
    static String machine(byte[] header) throws IOException {
        if (header.length < HEADER_BYTES || header[0] != 0x7f || header[1] != 'E') {
            throw new IOException("it is not a Linux binary");
        }
        int low = header[MACHINE_OFFSET] & 0xff;
        int high = header[MACHINE_OFFSET + 1] & 0xff;
        boolean little = header[BYTE_ORDER_OFFSET] == 1;
        int number = little ? high << 8 | low : low << 8 | high;
        return switch (number) {
            case 3 -> "i386";
            case 21 -> little ? "ppc64le" : "ppc64";
            case 22 -> "s390x";
            case 40 -> "armv7l";
            case 62 -> "x86_64";
            case 183 -> "aarch64";
            case 243 -> "riscv64";
            default -> "machine " + number;
        };
    }
}
