package dev.rappel.modules.etcd.member.capture;

import dev.rappel.engine.text.QuantityText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which of a member's files are copied. Performs no I/O.
 *
 * @param blockers why the member cannot be copied
 * @param notes what is left out although it exists, and which copied files hold a password
 */
public record FileSelection(List<HostEntry> files, List<String> blockers, List<String> notes) {
    /** A larger text file is data, not configuration. */
    private static final long MAX_TEXT_BYTES = 16 << 20;

    public FileSelection {
        files = List.copyOf(files);
        blockers = blockers.stream().distinct().toList();
        notes = notes.stream().distinct().toList();
    }

    /** @param keyFiles the paths that the member's options name as keys */
    static FileSelection of(List<WantedFile> wanted, List<String> keyFiles, HostPaths paths) {
        Set<HostEntry> keys =
                keyFiles.stream().flatMap(key -> paths.find(key).stream()).collect(Collectors.toSet());
        SequencedSet<HostEntry> files = new LinkedHashSet<>();
        List<String> blockers = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (WantedFile file : wanted) {
            Optional<HostEntry> found = paths.find(file.path());
            if (found.isEmpty()) {
                if (file.required()) {
                    blockers.add(file.path() + " does not exist, but the unit needs it");
                }
            } else if (!isProvidedBySystem(file, found.get())) {
                Optional<String> obstacle =
                        keys.contains(found.get()) ? Optional.of("is a key file") : obstacle(found.get());
                if (obstacle.isEmpty()) {
                    files.add(found.get());
                } else if (file.required()) {
                    blockers.add(file.path() + " " + obstacle.get() + ", but the unit needs it");
                } else {
                    notes.add(file.path() + " was not copied: it " + obstacle.get());
                }
            }
        }
        files.stream()
                .filter(paths::holdsPassword)
                .forEach(file -> notes.add(file.path() + " appears to hold a password, and was copied"));
        return new FileSelection(List.copyOf(files), blockers, notes);
    }

    private static boolean isProvidedBySystem(WantedFile file, HostEntry entry) {
        return SystemPaths.belongsToSystem(file.path())
                || SystemPaths.belongsToSystem(entry.path())
                || (file.use() != WantedFile.Use.ETCD_BINARY
                        && entry.kind() == HostEntry.Kind.BINARY
                        && SystemPaths.isPackagedCommand(entry.path()));
    }

    private static Optional<String> obstacle(HostEntry entry) {
        return switch (entry.kind()) {
            case BINARY -> Optional.empty();
            case TEXT ->
                entry.size() > MAX_TEXT_BYTES
                        ? Optional.of("is larger than " + QuantityText.bytes(MAX_TEXT_BYTES))
                        : Optional.empty();
            case PRIVATE_KEY -> Optional.of("contains a private key");
            case OPAQUE -> Optional.of("is not text and may contain a key");
            case DIRECTORY, UNREADABLE -> Optional.of("cannot be read");
        };
    }
}
