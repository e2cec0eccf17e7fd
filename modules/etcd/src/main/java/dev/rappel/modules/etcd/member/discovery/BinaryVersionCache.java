package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.platform.UserCacheDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Caches the digests and versions of remote binaries, keyed by machine, inode, size and mtime.
 * Hashing 60 MB per host for every task, in both plan and run, would take longer than the rest of a
 * rolling restart. Persisted entries expire after a day.
 */
public final class BinaryVersionCache {
    private static final Duration TTL = Duration.ofDays(1);

    /**
     * The size limit, needed because the whole cache is sent with every discovery script. A seven-member cluster
     * needs about this many entries.
     */
    private static final int MAX_ENTRIES = 100;

    private final Map<String, String> entries = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Optional<Path> file;

    private BinaryVersionCache(Optional<Path> file) {
        this.file = file;
    }

    /** Returns an empty cache that is not persisted. */
    public static BinaryVersionCache none() {
        return new BinaryVersionCache(Optional.empty());
    }

    /** Loads the current user's persistent cache, ignoring unreadable entries. */
    public static BinaryVersionCache persistent() {
        return persistent(cacheDirectory().resolve("sums"), Instant.now());
    }

    static BinaryVersionCache persistent(Path file, Instant now) {
        BinaryVersionCache digests = new BinaryVersionCache(Optional.of(file));
        try {
            digests.read(file, now);
        } catch (IOException _) {
            // The cache is missing or unreadable; the binaries will be hashed again.
        }
        return digests;
    }

    private void read(Path file, Instant now) throws IOException {
        SequencedMap<String, String> lines = new LinkedHashMap<>();
        List<String> all = Files.readAllLines(file, StandardCharsets.UTF_8);
        for (String line : all) {
            String[] part = line.split(" ", 3);
            if (part.length == 3 && isRecent(part[0], now)) {
                var _ = lines.putLast(part[1], line);
            }
        }
        while (lines.size() > MAX_ENTRIES) {
            var _ = lines.pollFirstEntry();
        }
        lines.forEach((key, line) -> entries.put(key, line.split(" ", 3)[2]));
        if (all.size() > 2 * MAX_ENTRIES) {
            Path temporary = Files.createTempFile(file.getParent(), "sums", null);
            Files.write(temporary, lines.values());
            DurableFiles.replace(temporary, file);
        }
    }

    private static boolean isRecent(String seconds, Instant now) {
        try {
            Duration age = Duration.between(Instant.ofEpochSecond(Long.parseLong(seconds)), now);
            return !age.isNegative() && age.compareTo(TTL) < 0;
        } catch (NumberFormatException | java.time.DateTimeException _) {
            return false;
        }
    }

    /** Serializes the most recently used entries, one per line: key, SHA-256 and version. */
    String text() {
        List<String> lines;
        synchronized (entries) {
            lines = entries.entrySet().stream()
                    .map(e -> e.getKey() + " " + e.getValue())
                    .toList();
        }
        return String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_ENTRIES), lines.size()));
    }

    public void put(String key, String sha256, String version) {
        if (key.isEmpty() || sha256.isEmpty()) {
            return;
        }
        String found = sha256 + " " + version;
        String before;
        synchronized (entries) {
            before = entries.remove(key);
            entries.put(key, found); // moves it to the most recently used position
        }
        if (!found.equals(before)) {
            file.ifPresent(f -> append(f, key + " " + found));
        }
    }

    /** Appends with a single write, so that concurrent commands do not interleave lines. */
    private static void append(Path file, String line) {
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(file.getParent());
                Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            }
            Files.writeString(file, Instant.now().getEpochSecond() + " " + line + "\n", StandardOpenOption.APPEND);
        } catch (IOException _) {
            // The binary will be hashed again next time.
        }
    }

    /** The local directory for unpacked binaries and their digests. */
    public static Path cacheDirectory() {
        return UserCacheDirectory.ofThisUser().resolve("programs");
    }
}
