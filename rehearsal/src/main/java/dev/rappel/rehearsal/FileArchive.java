package dev.rappel.rehearsal;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Files to stream to a host as a tar archive with absolute paths. Entries are written in the order added. */
final class FileArchive implements LocalCommand.InputWriter {
    private final List<Entry> entries = new ArrayList<>();

    private record Entry(TarArchiveEntry header, LocalCommand.InputWriter content) {}

    FileArchive add(FileAttributes attributes, long size, LocalCommand.InputWriter content) {
        TarArchiveEntry header = header(attributes, TarConstants.LF_NORMAL);
        header.setSize(size);
        entries.add(new Entry(header, content));
        return this;
    }

    FileArchive add(FileAttributes attributes, byte[] content) {
        return add(attributes, content.length, out -> out.write(content));
    }

    FileArchive add(FileAttributes attributes, Path local) throws Failure {
        try {
            return add(attributes, Files.size(local), out -> Files.copy(local, out));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read " + local)
                    .why(e.toString())
                    .cause(e);
        }
    }

    FileArchive add(FileAttributes attributes, Bundle bundle, Blob blob) {
        return add(attributes, blob.size(), out -> bundle.copy(blob, out));
    }

    FileArchive add(CapturedFile file, Bundle bundle) {
        if (file.content().isPresent()) {
            return add(file.attributes(), bundle, file.content().get());
        }
        TarArchiveEntry header = header(
                file.attributes(), file.linkTarget().isPresent() ? TarConstants.LF_SYMLINK : TarConstants.LF_DIR);
        file.linkTarget().ifPresent(header::setLinkName);
        entries.add(new Entry(header, _ -> {}));
        return this;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException, Failure {
        // Not closed on failure: that would end the archive properly, and hide the cause behind an IOException.
        TarArchiveOutputStream tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
        for (Entry entry : entries) {
            tar.putArchiveEntry(entry.header());
            entry.content().writeTo(tar);
            tar.closeArchiveEntry();
        }
        tar.finish();
    }

    private static TarArchiveEntry header(FileAttributes attributes, byte type) {
        TarArchiveEntry header = new TarArchiveEntry(attributes.path(), type, true);
        header.setMode(attributes.mode());
        header.setUserName(attributes.owner().user());
        header.setUserId(attributes.owner().uid());
        header.setGroupName(attributes.owner().group());
        header.setGroupId(attributes.owner().gid());
        return header;
    }
}
