package dev.rappel.modules.file.path;

/**
 * Scripts that back up a path and restore it.
 *
 * <p>Backups are not stored in the path's own directory, because programs that read every file in a
 * directory (logrotate, p11-kit, readers of {@code authorized_keys.d}) would load them. They stay
 * on the same file system, so a rename moves them atomically with their owner, mode and SELinux
 * label.
 *
 * <p>Each script takes $1, the path, and $2, the sibling path where earlier Rappel versions stored
 * the backup. The same name is used under the backup directory.
 */
public final class BackupScripts {
    private BackupScripts() {}

    /**
     * Shell functions that locate backups. {@code PLACE} is the sibling path of the original.
     * {@code search PLACE} sets {@code kept} to the existing backup; if there is none, it fails and
     * sets {@code kept} to {@code PLACE}. {@code away PLACE} sets {@code kept} to the location for
     * a new backup. {@code clear} removes empty backup directories.
     *
     * <p>The backup directory is {@code /var/lib/rappel/backup} if that is on the same file system.
     * Otherwise it is at the top of the path's file system, or in the highest directory that the
     * task's user can write to. In a shared directory such as /tmp a backup is harmless and stays
     * next to the original.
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
     * Rotates an existing backup, which rollback still needs. It comes from an earlier change in
     * this run, or from a killed run, in which case it is the only copy.
     */
    private static final String ROTATE = """
        if [ -e "$kept" ] || [ -L "$kept" ]; then
          n=1
          while [ -e "$kept.$n" ] || [ -L "$kept.$n" ]; do n=$((n + 1)); done
          mv -f -T -- "$kept" "$kept.$n" || exit
        fi
        """;

    /**
     * Backs up a file; $3 is a temporary name for a copy. Prefers a hard link, which uses no disk
     * space. Only root can hard-link another user's file or copy it with its ownership, so in that
     * case the original is moved to the backup and the copy replaces it.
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
     * Moves a path to its backup location. Refuses if anything is mounted under it, because the
     * mount would move too. Always rotates an existing backup first, so that rollback can rely on
     * what it finds at {@code kept}.
     */
    static final String ASIDE = FUNCTIONS + """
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
     * Restores the most recent backup made by {@link #ASIDE}. Anything created at the path since,
     * such as a directory that a service recreated, is moved next to the backup.
     */
    static final String ASIDE_BACK = FUNCTIONS + """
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
     * {@code covered PATH SHA256} tests whether a later change has replaced the file we wrote, for
     * example under another inventory name of the same machine. That change has backed up our file,
     * so the current file must not be removed. A file that some other program modified is still
     * rolled back.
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
     * Restores a regular file. $3 its previous SHA-256, $4 mode and $5 uid:gid; $6 the SHA-256 of
     * the written content.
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

    /** Removes a newly created file. $3 the SHA-256 of the written content. */
    static final String REMOVE_FILE = FUNCTIONS + HASH_FUNCTIONS + """
        search "$2"
        covered "$1" "$3" || rm -f -- "$1"
        """;

    /**
     * Restores a link that a file replaced. $3 the SHA-256 of the written content, $4 the link's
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
     * Deletes backups once rollback is no longer possible. $1 the sibling backup path for changed
     * files, $2 the one for removed files.
     */
    static final String FORGET = FUNCTIONS + """
        rm -rf -- "$1" "$1".[0-9]* "$2" "$2".[0-9]* "$2.new"
        search "$1" || exit 0
        rm -rf -- "$kept" "$kept".*
        clear
        """;
}
