package dev.rappel.modules.file.ansible;

import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.platform.OutputFile;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.HostQueries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/**
 * The transfer of a host's file to this machine, which replaces the local file atomically.
 *
 * @param isPrivate whether other users may not read the source, so that they may not read a new copy either
 */
record FetchTransfer(HostPath source, String sha256, Path local, boolean isPrivate) implements Effect {
    private static final String READ = ScriptFactory.text(FetchTransfer.class, "read-chunk.sh");
    private static final int CHUNK_BYTES = 4 << 20;

    void run(HostAccess host, FetchArguments args) throws Failure, InterruptedException, IOException {
        boolean exists = Files.exists(local);
        Path target = OutputFile.of(local)
                .regularFile()
                .orElseThrow(() -> new FileSystemException(local.toString(), null, "not a regular file"));
        Path directory = Files.createDirectories(Objects.requireNonNull(target.getParent()));
        // The umask applies to these permissions.
        Path part = Files.createTempFile(
                directory,
                ".rappel-",
                ".part",
                PosixFilePermissions.asFileAttribute(
                        PosixFilePermissions.fromString(exists || isPrivate ? "rw-------" : "rw-rw-rw-")));
        try {
            // A single chunk is read at once, so it is consistent even if the file has changed since it was observed.
            if (download(host, part, args.deadline()) > 1
                    && args.validateChecksum()
                    && !Sha256.of(part).equals(sha256)) {
                throw Failure.of(Failure.Kind.FAILED, "checksum mismatch")
                        .why(source.text() + " changed during the transfer")
                        .help("fetch a copy of it, or set `validate_checksum: false`");
            }
            if (exists) {
                copyPermissions(target, part);
            }
            DurableFiles.replace(part, target);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static void copyPermissions(Path from, Path to) throws IOException, Failure, InterruptedException {
        for (String attribute : List.of("unix:uid", "unix:gid", "unix:permissions")) {
            Object value = Files.getAttribute(from, attribute);
            if (!value.equals(Files.getAttribute(to, attribute))) {
                Files.setAttribute(to, attribute, value);
            }
        }
        // Java cannot read a POSIX ACL or a label. Best effort, because the script needs Linux's tools.
        String script = ShellResource.library("attributes.sh") + "take_extended_attributes \"$@\"";
        var _ = LocalCommand.of("sh", "-c", script, "sh", from.toString(), to.toString())
                .run();
    }

    /** Returns the number of chunks. */
    private int download(HostAccess host, Path part, Duration deadline)
            throws Failure, InterruptedException, IOException {
        int chunks = 0;
        try (FileChannel channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
            ByteBuffer chunk;
            do {
                Script script = HostQueries.script(
                        READ,
                        deadline,
                        List.of(source.text(), Integer.toString(CHUNK_BYTES), Integer.toString(chunks++)));
                String output = QueryModule.output(
                        host.run(script.withImpact(Script.Impact.NONE)), "cannot read " + source.text(), "check `src`");
                chunk = ByteBuffer.wrap(Base64.getMimeDecoder().decode(output));
                while (chunk.hasRemaining()) {
                    var _ = channel.write(chunk);
                }
            } while (chunk.limit() == CHUNK_BYTES);
        }
        return chunks;
    }
}
