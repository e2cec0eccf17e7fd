package dev.rappel.modules.file.path;

/**
 * Scripts that back up a path and restore it.
 *
 * <p>Backups are not stored in the path's own directory, because programs that read every file in a directory
 * (logrotate, p11-kit, readers of {@code authorized_keys.d}) would load them. Backups stay on the same file system,
 * so a rename moves them atomically with their owner, mode and SELinux label.
 *
 * <p>Each script takes the path as $1 and a legacy backup path as $2. The legacy path is next to the original, where
 * earlier Rappel versions stored the backup. Current backups use the same file name under the backup directory.
 */
public final class BackupScripts {
    private BackupScripts() {}

    /**
     * Shell functions that locate backups. {@code PLACE} is the legacy backup path, next to the original file. {@code
     * search PLACE} sets {@code kept} to the existing backup, or fails and sets {@code kept} to {@code PLACE} if
     * there is no backup. {@code away PLACE} sets {@code kept} to the location for a new backup. {@code clear}
     * removes empty backup directories.
     *
     * <p>The backup directory is {@code /var/lib/rappel/backup} if that is on the same file system as the path.
     * Otherwise it is at the top of the path's file system, or in the highest directory that the task's user can
     * write to. In a shared directory such as /tmp a backup is harmless and stays next to the original.
     */
    public static final String FUNCTIONS = """
        store=/var/lib/rappel/backup
        nl='
        '
        search() {
          cd -P -- "${1%/*}/" 2>/dev/null && at=${PWD%/} || at=${1%/*}
          cd /
          root=$store up=$at
          while :; do
            kept=$root$at/${1##*/}
            for f in "$kept" "$kept".*; do if [ -e "$f" ] || [ -L "$f" ]; then return 0; fi; done
            [ "$root" != /.rappel-backup ] || break
            root=$up/.rappel-backup up=${up%/*}
          done
          root= kept=$1
          return 1
        }
        away() {
          ! search "$1" || return 0
          [ ! -k "$at/" ] || [ -O "$at/" ] || return 0
          (umask 077 && mkdir -p "$store") 2>/dev/null
          mount=$(stat -c %m -- "$at/" "$store" 2>/dev/null)
          if [ -w "$store" ] && [ "${mount%%"$nl"*}" = "${mount#*"$nl"}" ]; then root=$store
          else
            rmdir "$store" 2>/dev/null
            root=$at mount=${mount%%"$nl"*}
            while [ -n "$root" ] && [ "$root" != "${mount:-$root}" ]; do
              up=${root%/*}
              [ -w "$up/" ] && [ -x "$up/" ] && { [ ! -k "$up/" ] || [ -O "$up/" ]; } || break
              root=$up
            done
            root=$root/.rappel-backup
          fi
          if (umask 077 && mkdir -p -- "$root$at") 2>/dev/null; then kept=$root$at/${1##*/}; else root=; fi
        }
        clear() { [ -z "$root" ] || (cd -- "${root%/*}/" && rmdir -p -- "${root##*/}$at") 2>/dev/null || :; }
        """;

    /**
     * Rotates an existing backup instead of overwriting it, because rollback still needs it. Such a backup was made
     * by an earlier change in this run, or by a killed run, in which case it is the only copy of the original.
     */
    private static final String ROTATE = """
        if [ -e "$kept" ] || [ -L "$kept" ]; then
          n=1
          while [ -e "$kept.$n" ] || [ -L "$kept.$n" ]; do n=$((n + 1)); done
          mv -f -T -- "$kept" "$kept.$n" || exit
        fi
        """;

    /**
     * Backs up a file, preferably as a hard link, which uses no disk space. $3 is a temporary name for a copy. A
     * non-root user can neither hard-link another user's file nor copy it with its ownership. In that case the
     * original becomes the backup, and a copy takes its place.
     */
    static final String BACK_UP = FUNCTIONS + """
        if [ ! -f "$1" ] || [ -L "$1" ]; then exit 0; fi
        away "$2"
        if [ "$1" -ef "$kept" ]; then exit 0; fi
        """ + ROTATE + """
        if ln -- "$1" "$kept" 2>/dev/null; then exit 0; fi
        copy=${kept%/*}/${3##*/}.$$
        cp -a -- "$1" "$copy" || { rm -f -- "$copy"; clear; exit 1; }
        if [ "$(stat -c %u:%g -- "$copy")" = "$(stat -c %u:%g -- "$1")" ]; then
          mv -f -T -- "$copy" "$kept"
        else
          mv -f -T -- "$1" "$kept" && mv -f -T -- "$copy" "$1"
        fi
        """;

    /**
     * Moves a path to its backup location. Fails if a file system is mounted under the path, because the mount would
     * move too. Any existing backup is rotated first, so that {@code kept} always holds the backup that rollback
     * expects.
     */
    static final String MOVE_ASIDE = FUNCTIONS + """
        away "$2"
        """ + ROTATE + """
        if [ ! -e "$1" ] && [ ! -L "$1" ]; then clear; exit 0; fi
        above=$(readlink -f -- "${1%/*}/") || exit
        findmnt -lno TARGET | while IFS= read -r m; do
          case $m in "${above%/}/${1##*/}" | "${above%/}/${1##*/}"/*)
            echo "$m is mounted there: unmount it first" >&2
            exit 1
            ;;
          esac
        done || { clear; exit 1; }
        mv -f -T -- "$1" "$kept"
        """;

    /**
     * Restores the most recent backup made by {@link #MOVE_ASIDE}. If the path has been recreated in the meantime, for
     * example by a service, the new entry is moved next to the backup.
     */
    static final String RESTORE_MOVED = FUNCTIONS + """
        search "$2"
        if [ -e "$1" ] || [ -L "$1" ]; then
          if [ ! -e "$kept" ] && [ ! -L "$kept" ]; then exit 0; fi
          rm -rf -- "$kept.new" && mv -f -T -- "$1" "$kept.new" || exit
        fi
        old=$kept
        if [ ! -e "$kept" ] && [ ! -L "$kept" ]; then
          n=1
          while [ -e "$kept.$n" ] || [ -L "$kept.$n" ]; do old=$kept.$n n=$((n + 1)); done
        fi
        mv -f -T -- "$old" "$1" || exit
        clear
        """;

    /**
     * Shell functions that compare file hashes. {@code covered PATH SHA256} tests whether a later Rappel change has
     * replaced the file with this hash, as happens when one machine has two inventory names. In that case the file
     * with this hash is already in a backup, and rollback must not remove the current file. A file that another
     * program modified is still rolled back.
     */
    private static final String HASH_FUNCTIONS = """
        is() { [ -f "$1" ] && [ ! -L "$1" ] && h=$(sha256sum < "$1") && [ "${h%% *}" = "$2" ]; }
        holds() {
          for old in "$kept" "$kept".[0-9]*; do if is "$old" "$1"; then return 0; fi; done
          return 1
        }
        covered() { holds "$2" && ! is "$1" "$2"; }
        """;

    /**
     * Restores a regular file. $3, $4 and $5 are its previous SHA-256, mode and uid:gid. $6 is the SHA-256 of the
     * content that the change wrote.
     */
    static final String RESTORE_FILE = FUNCTIONS + HASH_FUNCTIONS + """
        owned() { [ "$(stat -c %u:%g -- "$1")" = "$2" ]; }
        search "$2"
        if is "$1" "$3" && { owned "$1" "$5" || ! is "$kept" "$3"; }; then
          # Where it was not kept yet, an earlier change's may be there.
          if is "$kept" "$3"; then rm -f -- "$kept"; fi
        elif covered "$1" "$6"; then exit 0
        else
          holds "$3" || { echo "the backup of $1 is gone from $kept" >&2; exit 1; }
          mv -f -T -- "$old" "$1" || exit
        fi
        clear
        owned "$1" "$5" || chown -- "$5" "$1" || exit
        # Who may not change the rights has not changed them.
        [ "$((0$(stat -c %a -- "$1")))" -eq "$(($4))" ] || chmod -- "$4" "$1"
        """;

    /** Removes a newly created file. $3 is the SHA-256 of the content that the change wrote. */
    static final String REMOVE_FILE = FUNCTIONS + HASH_FUNCTIONS + """
        search "$2"
        covered "$1" "$3" || rm -f -- "$1"
        """;

    /**
     * Restores a symbolic link that was replaced by a file. $3 is the SHA-256 of that file, and $4 is the link's
     * target.
     */
    static final String LINK_FOR_FILE = FUNCTIONS + HASH_FUNCTIONS + """
        search "$2"
        if covered "$1" "$3"; then exit 0; fi
        away "$2"
        ln -s -- "$4" "$kept.$$" && mv -f -T -- "$kept.$$" "$1"
        clear
        [ -L "$1" ]
        """;

    /**
     * Deletes backups once rollback is no longer possible. $1 is the legacy backup path for a changed file, and $2 is
     * the legacy backup path for a removed file.
     */
    static final String FORGET = FUNCTIONS + """
        rm -rf -- "$1" "$1".[0-9]* "$2" "$2".[0-9]* "$2.new"
        search "$1" || exit 0
        rm -rf -- "$kept" "$kept".*
        clear
        """;
}
