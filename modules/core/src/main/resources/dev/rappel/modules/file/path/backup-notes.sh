# shellcheck shell=sh disable=SC2154
# Functions that describe an entry before it becomes the backup. The notes are optional, because a task may remove a
# file to make room on a full disk. The caller flushes them.

# Records the digest of the file $1, which becomes the backup.
note_digest() { [ -L "$1" ] || [ ! -f "$1" ] || (umask 077 && sha256sum <"$1" >"$backup.sha256") 2>/dev/null || :; }

# Records the SELinux label of $1, which a relabelling of the backup directory would change.
note_label() { [ ! -e /sys/fs/selinux/enforce ] || (stat -c %C -- "$1" >"$backup.label") 2>/dev/null || :; }

# Like note_digest, unless the file may still be written to, through a descriptor or another name, or is too large to
# hash in time.
note_digest_if_idle() {
  [ -n "$(find "$1" -maxdepth 0 -type f -links 1 -size -1025M)" ] || return 0
  { timeout 5 find /proc/[0-9]*/fd -type l -printf '%l\n' 2>/dev/null; [ $? -le 1 ] || echo unknown; } |
    grep -qxF -e unknown -e "$at/${1##*/}" || note_digest "$1"
}
