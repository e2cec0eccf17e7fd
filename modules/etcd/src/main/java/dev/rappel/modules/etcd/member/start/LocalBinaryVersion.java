package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.value.VersionNumber;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Reads the version of an etcd binary on the control machine from its Go build information, without running it. */
final class LocalBinaryVersion {
    private static final Pattern API_MODULE =
            Pattern.compile("\ndep\tgo\\.etcd\\.io/etcd/api/v3\tv(\\d+\\.\\d+\\.\\d+)\\s");

    /** A tar archive begins with the name of its first entry. */
    private static final Pattern RELEASE_DIRECTORY = Pattern.compile("(?:\\./)?etcd-v(\\d+\\.\\d+\\.\\d+)-linux-");

    private static final int CHUNK_BYTES = 1 << 20;
    private static final int OVERLAP = 100;

    private LocalBinaryVersion() {}

    /** Returns the version of the binary, or of the {@code .tar.gz}, that an act uploads. */
    static Optional<VersionNumber> uploadedBy(Act act) {
        return act.steps().stream()
                .flatMap(step ->
                        step instanceof Step.Put(Upload upload) && upload.content() instanceof FileContent.Local local
                                ? of(local.file()).stream()
                                : Stream.empty())
                .findFirst();
    }

    private static InputStream open(Path file) throws IOException {
        InputStream in = new BufferedInputStream(Files.newInputStream(file));
        in.mark(2);
        boolean compressed = (in.read() | in.read() << Byte.SIZE) == GZIPInputStream.GZIP_MAGIC;
        in.reset();
        return compressed ? new GZIPInputStream(in) : in;
    }

    /** Returns empty for any other file, and for a bare binary of 3.4, which has no such module. */
    static Optional<VersionNumber> of(Path file) {
        try (InputStream in = open(file)) {
            String text = new String(in.readNBytes(OVERLAP), StandardCharsets.ISO_8859_1);
            Matcher release = RELEASE_DIRECTORY.matcher(text);
            if (release.lookingAt()) {
                return VersionNumber.parse(release.group(1));
            }
            for (byte[] chunk = in.readNBytes(CHUNK_BYTES); chunk.length > 0; chunk = in.readNBytes(CHUNK_BYTES)) {
                text = text.substring(Math.max(0, text.length() - OVERLAP))
                        + new String(chunk, StandardCharsets.ISO_8859_1);
                Matcher module = API_MODULE.matcher(text);
                if (module.find()) {
                    return VersionNumber.parse(module.group(1));
                }
            }
        } catch (IOException unreadable) {
            // The task that copies the file reports this.
        }
        return Optional.empty();
    }
}
