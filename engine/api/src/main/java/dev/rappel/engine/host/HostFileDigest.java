package dev.rappel.engine.host;

/**
 * Shell functions that compute the SHA-256 of files on a host. Root caches the hashes of large
 * files on the host until the next boot, because each file is checked before and after its change
 * and in every later plan.
 *
 * <p>A cache entry is valid while the file's inode, size and timestamps are unchanged. The ctime is
 * set by the kernel and cannot be forged.
 */
public final class HostFileDigest {
    /** The cache directory, which mirrors the paths of the hashed files. */
    public static final String CACHE_DIRECTORY = "/run/rappel/sums";

    private HostFileDigest() {}

    /**
     * {@code digest FILE SIZE} sets {@code h} to the file's hash, or fails with the error in {@code
     * h}. {@code placed FILE STAMP SUM} caches the hash of a newly installed file, provided that
     * only its name and permissions have changed since {@code stamp FILE} set {@code is} to {@code STAMP}.
     */
    // uutils' stat prints nanoseconds only in the human-readable formats (%y, %z), which GNU's
    // supports
    // too. openssl uses the CPU's SHA instructions, which reduces the load on the host, but starts
    // too
    // slowly for small files.
    public static final String SCRIPT = "sums=" + CACHE_DIRECTORY + """

        stamp() { is=$(TZ=UTC0 stat -L -c '%d/%i/%s/%y/%z' -- "$1"); }
        note() {
          {
            # Others may have notes of their own beside these, which are for all to read.
            [ -d "${sums%/*}" ] || (umask 022 && mkdir -p "${sums%/*}")
            (umask 077 && { [ -d "$sums${1%/*}" ] || mkdir -p -- "$sums${1%/*}"; } &&
              printf '%s %s\\n' "$3" "$2" >"$sums$1=")
          } 2>/dev/null || :
        }
        fresh() {
          case ${rappel_files-} in *"  $1
        "*)
            h=${rappel_files%%"  $1
        "*}
            h=${h##*"
        "}
            return ;;
          esac
          { [ "$2" -gt 4194304 ] && h=$(openssl dgst -sha256 -r 2>/dev/null <"$1"); } || h=$(sha256sum 2>&1 <"$1") || return
          h=${h%% *}
        }
        digest() {
          [ "$2" -gt 4194304 ] || { fresh "$@"; return; }
          stamp "$1"
          { read -r h was <"$sums$1="; } 2>/dev/null && [ "$was" = "$is" ] && return
          fresh "$@" && note "$1" "$is" "$h"
        }
        placed() {
          stamp "$1" && [ "${is%/*}" = "${2%/*}" ] && note "$1" "$is" "$3"
        }
        """;
}
