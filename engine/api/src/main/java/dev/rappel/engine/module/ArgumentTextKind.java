package dev.rappel.engine.module;

/** How the engine interprets an argument before passing it to the module. */
public enum ArgumentTextKind {
    /** A value whose strings may be templates. The default. */
    VALUE,
    /** A boolean CEL expression; compiled at load time and evaluated for each host. */
    CONDITION,
    /** A CEL expression of any type; compiled at load time and evaluated for each host. */
    EXPRESSION,
    /** The path of a local file, resolved relative to the file that refers to it. */
    FILE,
    /** The path of a local template file; compiled at load time. */
    TEMPLATE,
    /** Like {@link #FILE}. If there is no such file, it may be a {@link RemotePath}, which the module fetches. */
    LOCAL_OR_REMOTE_FILE,
    /** Like {@link #FILE}, or a URL, which the module downloads; see {@link PlanningHooks#downloadedFiles}. */
    FILE_OR_URL;

    /** Whether the argument names a file that is used as it is. */
    public boolean isFile() {
        return this == FILE || this == LOCAL_OR_REMOTE_FILE || this == FILE_OR_URL;
    }

    /** Whether the text names a remote file, provided that no local file has that name. */
    public boolean mayBeRemote(String text) {
        return (this == LOCAL_OR_REMOTE_FILE && RemotePath.parse(text).isPresent())
                || (this == FILE_OR_URL && isUrl(text));
    }

    /** Whether the text starts like a URL of any scheme. */
    public static boolean isUrl(String text) {
        return text.matches("(?s)\\s*[A-Za-z][A-Za-z0-9+.-]*://.*");
    }
}
