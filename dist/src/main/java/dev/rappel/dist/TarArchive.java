package dev.rappel.dist;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Date;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Writes tar archives in which root owns every entry. */
final class TarArchive {
    private static final int BUFFER = 1 << 16;

    private TarArchive() {}

    /** Writes all files under the given top-level directory, with gzip. */
    static Path write(FileTree files, String directory, Path file) throws IOException {
        // Java's gzip header has no timestamp, so the archive is reproducible.
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER);
                TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(out, BUFFER), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            StringBuilder parent = new StringBuilder();
            for (String part : directory.split("/", -1)) {
                parent.append(part).append('/');
                put(tar, new TarArchiveEntry(parent.toString()), files, 0755);
                tar.closeArchiveEntry();
            }
            putAll(tar, files, directory + "/");
        }
        return file;
    }

    /** Writes files that are compressed already, without a top-level directory. */
    static Path writeUncompressed(FileTree files, Path file) throws IOException {
        try (TarArchiveOutputStream tar =
                new TarArchiveOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER))) {
            putAll(tar, files, "");
        }
        return file;
    }

    private static void putAll(TarArchiveOutputStream tar, FileTree files, String prefix) throws IOException {
        for (FileTree.Entry entry : files.entries()) {
            TarArchiveEntry tarEntry = new TarArchiveEntry(prefix + entry.name() + (entry.isDirectory() ? "/" : ""));
            tarEntry.setSize(entry.isDirectory() ? 0 : Files.size(entry.file()));
            put(tar, tarEntry, files, entry.mode());
            if (!entry.isDirectory()) {
                Files.copy(entry.file(), tar);
            }
            tar.closeArchiveEntry();
        }
    }

    private static void put(TarArchiveOutputStream tar, TarArchiveEntry entry, FileTree files, int mode)
            throws IOException {
        entry.setMode(mode);
        entry.setModTime(Date.from(files.time()));
        entry.setIds(0, 0);
        entry.setNames("root", "root");
        tar.putArchiveEntry(entry);
    }
}
