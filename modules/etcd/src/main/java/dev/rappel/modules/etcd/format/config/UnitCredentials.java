package dev.rappel.modules.etcd.format.config;

import java.util.List;
import java.util.Optional;

/**
 * The files that systemd copies for a unit at each start. The process reads the copies, which cannot be changed.
 *
 * @param unit the unit's full name
 */
public record UnitCredentials(String unit, UnitSettings settings) {
    /** Returns the directory of a unit's copies. */
    public static String directory(String unit) {
        return "/run/credentials/" + unit;
    }

    public boolean isCopy(String path) {
        return path.startsWith(directory(unit) + "/");
    }

    /** Returns the file of which a path is the copy; empty for any other path, and for an encrypted or inline credential. */
    public Optional<String> source(String path) {
        if (!isCopy(path)) {
            return Optional.empty();
        }
        String name = path.substring(directory(unit).length() + 1);
        for (List<String> words :
                settings.assignments("Service", "LoadCredential").reversed()) {
            String[] fields = String.join(" ", words).split(":", 2);
            if (fields.length < 2 || !fields[1].startsWith("/")) {
                continue;
            }
            if (name.equals(fields[0])) {
                return Optional.of(fields[1]);
            }
            // Each file of a directory becomes the credential ID_FILE.
            if (name.startsWith(fields[0] + "_") && !hasOwnEntry(name)) {
                return Optional.of(fields[1].replaceFirst("/+$", "") + "/" + name.substring(fields[0].length() + 1));
            }
        }
        return Optional.empty();
    }

    /** Returns the files and directories that systemd copies. */
    public List<String> sources() {
        return settings.list("Service", "LoadCredential").stream()
                .map(credential -> credential.substring(credential.indexOf(':') + 1))
                .filter(path -> path.startsWith("/"))
                .toList();
    }

    private boolean hasOwnEntry(String name) {
        return settings.list("Service", "LoadCredential").stream().anyMatch(entry -> entry.startsWith(name + ":"));
    }
}
