package dev.rappel.modules.etcd.host.start;

import dev.rappel.engine.value.VersionNumber;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the version of an etcd binary on the control machine from its Go build information, without running it. */
final class LocalBinaryVersion {
    private static final Pattern API_MODULE =
            Pattern.compile("\ndep\tgo\\.etcd\\.io/etcd/api/v3\tv(\\d+\\.\\d+\\.\\d+)\\s");
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int OVERLAP = 100;

    private LocalBinaryVersion() {}

    /** Returns empty for any other file, and for 3.4, which has no such module. */
    static Optional<VersionNumber> of(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String text = "";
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
