package dev.rappel.modules.file.archive;

import dev.rappel.engine.module.ShellResource;

/**
 * Scripts that inspect an archive's destination and extract the archive.
 */
public final class ArchiveScripts {
    private ArchiveScripts() {}

    private static final String NEEDS_UNZIP = """
        command -v unzip >/dev/null || { echo "unzip is not installed; it is required for zip archives" >&2; exit 127; }
        """;

    /**
     * Lists a tar archive. The parameters are tar's arguments, starting with the archive. Names are
     * printed C-quoted and unsanitized, including any leading {@code /} or {@code ..}. The pass
     * that hashes the content also lists one entry per owner, with owner names.
     */
    public static final String LIST_TAR = """
        exec 4>&1
        TZ=UTC0 tar --numeric-owner --full-time --quoting-style=c --show-transformed-names -Ptvf "$@" || exit
        { tar --quoting-style=c --show-transformed-names -xvvOf "$@" 2>&3 | sha256sum >&4; } 3>&1 |
          sort -u -k 2,2 | sed 's/^/named /'
        """;

    /** Lists a zip archive. unzip needs a UTF-8 locale to handle non-ASCII names. */
    static final String LIST_ZIP = NEEDS_UNZIP + """
        export LC_ALL=C.UTF-8
        unzip -Z -s "$@" || exit
        unzip -p "$@" | sha256sum
        """;

    /** Tests whether the path $1 exists. */
    static final String EXISTS = """
        [ -e "$1" ] || [ -L "$1" ]
        """;

    /**
     * Inspects the destination directory. Parameters: $1 directory, $2 owner or empty, $3 group or empty, $4 one
     * {@code user:uid:group:gid} line per owner in the archive, then the entry names to inspect.
     *
     * <p>Prints the owner of new files, whether the directory is writable, its canonical path, and the IDs of the
     * owner and group. For each existing entry, prints the type and mode, owner, group, size, mtime and name. For a
     * link, also prints the target's type, the target and the name. Uses stat where possible, because find is slow
     * with many arguments.
     */
    static final String INSPECT = ShellResource.GETENT + """
        name_of() { entry=$(getent "$1" -- "$2" || getent "$1" "$3" || echo "$3"); echo "${entry%%:*}"; }
        echo "creator $(name_of passwd "$(id -u)" "$(id -u)"):$(name_of group "$(id -g)" "$(id -g)")"
        [ "$(id -u)" != 0 ] || echo "restored $(printf '%s' "$4" | while IFS=: read -r user uid group gid; do
          printf '%s:%s/' "$(name_of passwd "$user" "$uid")" "$(name_of group "$group" "$gid")"
        done)"
        cd -- "$1" 2>/dev/null || { echo none; exit 0; }
        [ ! -g . ] || echo "setgid $(name_of group "$(stat -c %g .)" "$(stat -c %g .)")"
        [ ! -w . ] || echo writable
        echo "at $(printf '%s' "$(pwd -P)" | base64 | tr -d '\\n')"
        [ -z "$2" ] || echo "owner $(id -u -- "$2" 2>/dev/null || echo "$2")"
        [ -z "$3" ] || echo "group $({ getent group "$3" || echo "::$3"; } | cut -d: -f3)"
        shift 4
        echo "there $(printf './%s\\0' "$@" |
          xargs -0 -r stat --printf '%f\\0%u\\0%g\\0%s\\0%y\\0%n\\0' -- 2>/dev/null | base64 | tr -d '\\n')"
        echo "links $(for f do [ ! -L "$f" ] || printf './%s\\0' "$f"; done |
          xargs -0 -r sh -c 'find "$@" -maxdepth 0 -printf "%Y\\0%l\\0%p\\0"' sh | base64 | tr -d '\\n')"
        """;

    /** Hashes the concatenated files. $1 directory, then file names in it. */
    static final String SUM = """
        cd -- "$1" || exit
        shift
        printf './%s\\0' "$@" | xargs -0 -r cat -- | sha256sum
        """;

    /**
     * Extracts a tar archive. $1 directory, then tar's arguments, starting with the archive.
     * Existing directories keep their permissions, and symbolic links to directories are preserved.
     */
    static final String UNTAR = Extraction.FUNCTIONS + """
        directory=$1
        shift
        extract "$directory" tar --no-overwrite-dir --keep-directory-symlink -xpf "$@"
        """;

    /** Like {@link #UNTAR}, with tar's defaults: directories are updated too, and the umask applies except to root. */
    public static final String UNTAR_WITH_DIRECTORIES = Extraction.FUNCTIONS + """
        directory=$1
        shift
        umask "${rappel_umask:-022}"
        extract "$directory" tar --keep-directory-symlink -xf "$@"
        """;

    /** Like {@link #UNTAR}, for a zip archive. */
    static final String UNZIP = NEEDS_UNZIP + Extraction.FUNCTIONS + """
        directory=$1
        shift
        extract "$directory" env LC_ALL=C.UTF-8 unzip -oq "$@" >&2
        """;

    /**
     * Sets ownership and mode. $1 directory, $2 owner in chown's format or empty, $3 file mode or
     * empty, $4 directory mode, then names in the directory.
     */
    public static final String SET_PERMISSIONS = ShellResource.library("durable-trees.sh") + """
        cd -- "$1" || exit
        owner=$2 mode=$3 folders=$4
        shift 4
        all() { printf './%s\\0' "$@"; }
        [ -z "$owner" ] || all "$@" | xargs -0 -r chown -h -- "$owner" || exit
        [ -z "$mode" ] || all "$@" | xargs -0 -r sh -c 'files=$0 folders=$1
          shift
          find "$@" -maxdepth 0 -type f -exec chmod -- "$files" {} + &&
            find "$@" -maxdepth 0 -type d -exec chmod -- "$folders" {} +' "$mode" "$folders" || exit
        all "$@" | flush_each
        """;
}
