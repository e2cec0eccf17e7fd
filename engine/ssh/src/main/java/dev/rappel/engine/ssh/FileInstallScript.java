package dev.rappel.engine.ssh;

import dev.rappel.engine.host.HostFileDigest;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.ssh.shell.ShellProcessId;

/**
 * Shell scripts that atomically install a file on a host. They all take the same arguments: $1 is a marker that
 * prefixes their status lines, $2 the path, $3 the SHA-256, $4 the size in bytes, $5 the mode and $6 the owner (may
 * be empty).
 */
final class FileInstallScript {
    /**
     * Fixes the mode and owner of a file that already has the expected content. Exits with status 10 if the file does
     * not have that content.
     */
    static final String CHECK_EXISTING = HostFileDigest.SCRIPT + ShellResource.DURABLE + """
        # Whether the file is there already
        t=$2 hash=$3 size=$4 mode=$5 owner=$6
        [ -f "$t" ] && [ ! -L "$t" ] || exit 10
        set -- $(stat -c '%s %a %U:%G %u:%g' "$t")
        [ "$1" = "$size" ] || exit 10
        set -- "$2" "$3" "$4"
        digest "$t" "$size" && [ "$h" = "$hash" ] || exit 10
        case $owner in
        '' | "$2" | "$3") ;;
        *:*) chown "$owner" "$t" || exit 11 ;;
        *) case "$2 $3" in "$owner":*" "* | *" $owner":*) ;; *) chown "$owner" "$t" || exit 11 ;; esac ;;
        esac
        [ "$(stat -c %a "$t")" = "$mode" ] || chmod "$mode" "$t" || exit 11
        flush "$t" || exit 11
        """;

    // A large file is synced block by block: one big flush at the end would stall the small fsyncs
    // that
    // databases issue on every write. The SELinux context is copied from the replaced file, or else
    // restored from the policy for the path.
    private static final String PLACE =
            HostFileDigest.SCRIPT + ShellResource.DURABLE + ShellResource.library("attributes.sh") + """
        word=$1 target=$2 hash=$3 size=$4 mode=$5 owner=$6
        fail() { echo "$word fail $1"; exit 1; }
        # Its access control list, if it has one, while nobody can read what is in it.
        rights() {
          [ ! -f "$target" ] || cp --attributes-only --preserve=mode -- "$target" "$1" 2>/dev/null
          chmod 600 "$1"
        }
        pour() {
          if [ "$size" -le 8388608 ]; then said=$(head -c "$size" 2>&1 >"$part") || fail "$said"
          else
            # What serves clients there comes first.
            quietly='nice -n 10'
            ! command -v ionice >/dev/null || quietly="$quietly ionice -t -c 3"
            said=$($quietly dd bs=8M iflag=fullblock,count_bytes count="$size" oflag=dsync of="$part" status=none 2>&1) ||
              fail "$said"
          fi
        }
        # $1 what brings the bytes to $part.
        place() {
          folder=${target%/*}
          [ -d "${folder:-/}" ] || fail "no such directory: ${folder:-/}"
          [ ! -d "$target" ] || fail "$target is a directory"
          umask 077
          # A folder of our own, on the same file system: programs that take all files of $folder
          # pass it over, and the file may be put under two names of the machine at once.
          own=$folder/.rappel.$$
          for left in "$folder"/.rappel.*; do
            # Left by a run that was killed.
            [ ! -e "$left" ] || { [ -e "/proc/${left##*/.rappel.}" ] && [ "$left" != "$own" ]; } ||
              rm -rf -- "$left" 2>/dev/null
          done
          said=$(mkdir -m 700 -- "$own" 2>&1) || fail "$said"
          trap 'rm -rf -- "$own"' EXIT
          part=$own/new
          true 2>/dev/null >"$part" || said=$(true 2>&1 >"$part") || fail "$said"
          [ ! -f "$target" ] || rights "$part"
          trap 'exit 1' HUP INT TERM PIPE
          "$1"
          stamp "$part"
          whole=$is
          case ${whole#*/*/} in "$size"/*) ;; *) fail "the upload is incomplete" ;; esac
          if [ "$owner" ]; then said=$(chown "$owner" "$part" 2>&1) || fail "$said"; fi
          said=$(chmod "$mode" "$part" 2>&1) || fail "$said"
          [ ! -x "$target" ] || keep_capabilities "$target" "$part"
          selinux=
          if [ -e /sys/fs/selinux/enforce ]; then
            selinux=new
            if [ -e "$target" ]; then chcon --reference="$target" "$part" 2>/dev/null && selinux=kept; fi
          fi
          said=$(replace_files "$part" "$target" 2>&1 && { rmdir -- "$own"; flush "$own"; }) || fail "$said"
          trap - EXIT
          [ "$selinux" != new ] || restorecon "$target" 2>/dev/null
          [ "$size" -le 4194304 ] || placed "$target" "$whole" "$hash"
          echo "$word done"
        }
        """;

    /**
     * Installs a file whose content is read from stdin on a dedicated channel. Prints a status line when ready to
     * receive.
     */
    // The content is not hashed again on the host, which would take longer than the transfer. SSH
    // guarantees integrity, and the sender withholds the last chunk until it has verified that the
    // local
    // file still matches the hash.
    static final String FROM_STDIN = ShellProcessId.IDENTIFY_SCRIPT + PLACE + """
        receive() { echo "$word ready $self"; pour; }
        place receive
        """;

    /** Installs a file whose content is passed as $7. */
    static final String FROM_ARGUMENT = "# Puts a small file in place\n" + PLACE + """
        text=$7
        take() { printf %s "$text" | pour || exit; }
        place take
        """;

    /**
     * Installs a file that was uploaded in advance to the directory $7. Exits with status 10 if the directory does
     * not contain the file.
     */
    static final String EARLY = "# Puts a file in place that was sent early\n" + PLACE + """
        early=$7/$hash
        [ -r "$early" ] && digest "$early" "$size" && [ "$h" = "$hash" ] || exit 10
        take() {
          rights "$early"
          # Another file system needs a copy.
          if ln -fT -- "$early" "$part" 2>/dev/null; then rm -f -- "$early"; else pour <"$early"; fi
        }
        place take
        """;

    private FileInstallScript() {}
}
