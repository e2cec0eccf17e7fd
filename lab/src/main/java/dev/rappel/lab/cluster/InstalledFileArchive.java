package dev.rappel.lab.cluster;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Packs files into a tar archive to be extracted at {@code /}. Owners are stored by name and
 * resolved on the host.
 */
final class InstalledFileArchive {
    private InstalledFileArchive() {}

    static byte[] of(List<InstalledFile> files) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            for (InstalledFile file : files) {
                byte[] text = file.text().getBytes(StandardCharsets.UTF_8);
                TarArchiveEntry entry = new TarArchiveEntry(file.path().substring(1));
                entry.setSize(text.length);
                entry.setMode(Integer.parseInt(file.mode(), 8));
                entry.setUserName(file.owner());
                entry.setGroupName(file.owner());
                tar.putArchiveEntry(entry);
                tar.write(text);
                tar.closeArchiveEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the in-memory archive", e);
        }
        return bytes.toByteArray();
    }
}
