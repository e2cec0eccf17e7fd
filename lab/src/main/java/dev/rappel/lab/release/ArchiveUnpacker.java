package dev.rappel.lab.release;

import dev.rappel.engine.text.Failure;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Extracts an untrusted archive in etcd's layout. Creates only regular files and directories under
 * the expected top-level directory, within size limits. Links are skipped: the official archives of 3.4 have one in
 * their documentation.
 *
 * @param limits the maximum sizes and entry count
 */
record ArchiveUnpacker(Limits limits) {
    /**
     * Extraction limits. For scale: etcd's largest binary is under 40 MB, and an archive extracts
     * to about 70 MB in a few dozen files.
     */
    record Limits(long fileBytes, long allBytes, int entries) {
        static Limits defaults() {
            return new Limits(256L << 20, 1L << 30, 5_000);
        }
    }

    /**
     * Extracts into an empty directory. On failure, the caller must remove any partial output.
     *
     * @throws Failure if the archive is not a valid etcd release or the disk is full
     */
    void unpack(Path archive, ReleaseId id, Path into) throws Failure, InterruptedException {
        try (InputStream file = new BufferedInputStream(Files.newInputStream(archive), 1 << 16);
                InputStream unzipped = new GZIPInputStream(file, 1 << 16);
                TarArchiveInputStream tar = new TarArchiveInputStream(unzipped)) {
            long totalBytes = 0;
            int count = 0;
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                check(archive, id, entry);
                count++;
                totalBytes += entry.getSize();
                if (count > limits.entries() || totalBytes > limits.allBytes()) {
                    throw refused(archive, "the archive exceeds the size limits for an etcd release");
                }
                if (isPlain(entry)) {
                    extract(archive, tar, entry, into.resolve(entry.getName()));
                }
            }
            // Read to the end so that the gzip checksum is verified.
            unzipped.skip(Long.MAX_VALUE);
        } catch (EOFException e) {
            throw refused(archive, "it is truncated").cause(e);
        } catch (ZipException e) {
            throw refused(archive, "it is not a valid .tar.gz: " + e.getMessage())
                    .cause(e);
        } catch (ClosedByInterruptException e) {
            throw DiskErrorExplainer.of("unpacking", archive, e);
        } catch (IOException | IllegalArgumentException e) {
            throw refused(archive, "it cannot be read: " + e.getMessage()).cause(e);
        }
        for (String binary : new String[] {"etcd", "etcdctl", "etcdutl"}) {
            Path path = into.resolve(id.topDirectory()).resolve(binary);
            boolean needed = !binary.equals("etcdutl") || id.version().hasEtcdutl();
            if (needed && !Files.isExecutable(path)) {
                throw refused(archive, "it is missing the executable " + id.topDirectory() + "/" + binary);
            }
        }
    }

    private void check(Path archive, ReleaseId id, TarArchiveEntry entry) throws Failure {
        String name = entry.getName();
        if (name.startsWith("/")) {
            throw refused(archive, "it contains an absolute path, " + quoted(name));
        }
        String[] segments = name.split("/", -1);
        if (Arrays.asList(segments).contains("..")) {
            throw refused(archive, "it contains a path that escapes the archive, " + quoted(name));
        }
        if (!segments[0].equals(id.topDirectory())) {
            throw refused(archive, "it contains %s, which is outside %s/".formatted(quoted(name), id.topDirectory()));
        }
        if (!isPlain(entry) && !entry.isSymbolicLink() && !entry.isLink()) {
            throw refused(archive, "it contains a special file, " + quoted(name));
        }
        if (entry.getSize() < 0 || entry.getSize() > limits.fileBytes()) {
            throw refused(archive, quoted(name) + " exceeds the file size limit");
        }
    }

    /** Checks the header flag, because {@code isFile} is also true for devices. */
    private static boolean isPlain(TarArchiveEntry entry) {
        byte flag = entry.getLinkFlag();
        return flag == TarConstants.LF_NORMAL || flag == TarConstants.LF_OLDNORM || flag == TarConstants.LF_DIR;
    }

    private static void extract(Path archive, InputStream content, TarArchiveEntry entry, Path target)
            throws Failure, IOException, InterruptedException {
        if (entry.isDirectory()) {
            writing(target, () -> Files.createDirectories(target));
            return;
        }
        if (Files.exists(target)) {
            throw refused(archive, "it contains %s twice".formatted(quoted(entry.getName())));
        }
        writing(target, () -> Files.createDirectories(target.toAbsolutePath().getParent()));
        boolean executable = (entry.getMode() & 0111) != 0;
        byte[] buffer = new byte[1 << 16];
        // Report write errors separately, so that they are not blamed on the archive.
        OutputStream out = opened(target);
        try {
            for (int n = content.read(buffer); n >= 0; n = content.read(buffer)) {
                int count = n;
                writing(target, () -> out.write(buffer, 0, count));
            }
        } finally {
            writing(target, out::close);
        }
        writing(
                target,
                () -> Files.setPosixFilePermissions(
                        target, PosixFilePermissions.fromString(executable ? "rwxr-xr-x" : "rw-r--r--")));
    }

    private static OutputStream opened(Path target) throws Failure, InterruptedException {
        try {
            return Files.newOutputStream(target, StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw DiskErrorExplainer.of("unpacking", target, e);
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private static void writing(Path target, Step step) throws Failure, InterruptedException {
        try {
            step.run();
        } catch (IOException e) {
            throw DiskErrorExplainer.of("unpacking", target, e);
        }
    }

    private static Failure refused(Path archive, String why) {
        return Failure.of(Failure.Kind.REFUSED, "cannot unpack " + archive.getFileName())
                .why(why)
                .help("download the archive again from a trusted source");
    }

    /** Quotes an untrusted entry name, replacing control characters and truncating it. */
    private static String quoted(String name) {
        String plain = name.replaceAll("\\p{Cntrl}", "?");
        return "`" + (plain.length() > 80 ? plain.substring(0, 79) + "…" : plain) + "`";
    }
}
