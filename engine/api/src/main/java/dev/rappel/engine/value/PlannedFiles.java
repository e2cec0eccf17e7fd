package dev.rappel.engine.value;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The names under which {@link NameBindings} report what earlier tasks will write on the controller. They are defined
 * only before a run, and are not valid variable names.
 */
public final class PlannedFiles {
    /** Defined if an earlier task may create files whose paths are not known. */
    public static final String UNKNOWN_PATHS = "local writes to unknown paths";

    /** Defined if any name of {@link #written} is. */
    public static final String KNOWN_PATHS = "local writes to known paths";

    /** Defined in a check that contacts no host, if an earlier task may write any file. */
    public static final String ANY_PATH = "local writes to any path";

    private PlannedFiles() {}

    /** Returns the name that is defined if a local command mentions a variable file of this name. */
    public static String mentioned(String fileName) {
        return "local command with " + fileName;
    }

    /** Returns the name that is defined if this file or directory is written. */
    public static String written(Path path) {
        return "local write to " + canonical(path);
    }

    /** Returns the name that is defined if an entry of this directory is written. */
    public static String writtenIn(Path directory) {
        return "local write in " + canonical(directory);
    }

    /** Resolves the links in the part of the path that exists. */
    public static Path canonical(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            Path parent = path.getParent();
            return parent == null ? path : canonical(parent).resolve(parent.relativize(path));
        }
    }
}
