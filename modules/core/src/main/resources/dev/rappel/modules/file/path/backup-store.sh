# shellcheck shell=sh disable=SC3067,SC2034,SC2317
# Functions that locate the backups of the change $rappel_change. BackupScripts describes the layout.
# Only tests set test_lock_directory; see TestLockDirectory.
store=${test_lock_directory:+$test_lock_directory/.rappel-backup}
store=${store:-/var/lib/rappel/backup} change=${rappel_change:-0} nl='
'
uid=${rappel_id:-$(id)} uid=${uid#uid=} uid=${uid%%[!0-9]*}

exists() { [ -e "$1" ] || [ -L "$1" ]; }
is_private() { [ -d "$1" ] && [ -O "$1" ] && [ ! -L "$1" ]; }

# Sets at to the directory of the path $1, and prefix to the start of the names of its backups.
locate() {
  if cd -P -- "${1%/*}/" 2>/dev/null; then at=${PWD%/}; else at=${1%/*}; fi
  cd / || exit
  prefix=${1##*/}
  [ ${#prefix} -le 160 ] || prefix=$(printf %s "$prefix" | sha256sum | cut -c 1-64)
  prefix=.$prefix.rappel-before-
}

# Sets root to each possible backup directory in turn, until the command succeeds.
any_root() {
  root=$store up=$at
  "$@" && return
  while :; do
    for root in "$up/.rappel-backup" "$up/.rappel-backup-$uid"; do is_private "$root" && "$@" && return; done
    [ -n "$up" ] || break
    up=${up%/*}
  done
  root=
  "$@"
}

has_own() {
  backup=$root$at/$prefix$change
  for entry in "$backup" "$backup".*; do exists "$entry" && return; done
  return 1
}

# Sets backup to this change's backup of the path $1. Fails if there is neither a backup nor a note.
search() { locate "$1" && any_root has_own; }

has_other() {
  for other in "$root$at/$prefix"*; do
    case $other in "$backup" | "$backup".* | *.sha256 | *.label) ;; *) exists "$other" && "$@" "$other" && return ;; esac
  done
  return 1
}

# After search, prints a backup that another change has made of the path, and that the command accepts.
find_other() (any_root has_other "$@" && printf %s "$other")

# Sets root to a private directory on the file system of $at and creates the directory $1 in it. Leaves root empty if
# that is impossible, as on a full disk.
create_root() {
  (umask 077 && mkdir -p "$store") 2>/dev/null
  mount=$(stat -c %m -- "$at/" "$store" 2>/dev/null)
  if [ -w "$store" ] && [ "${mount%%"$nl"*}" = "${mount#*"$nl"}" ]; then
    root=$store
  else
    rmdir "$store" 2>/dev/null
    root=$at mount=${mount%%"$nl"*}
    while [ -n "$root" ] && [ "$root" != "${mount:-$root}" ]; do
      up=${root%/*}
      if [ ! -w "$up/" ] || [ ! -x "$up/" ] || { [ -k "$up/" ] && [ ! -O "$up/" ]; }; then break; fi
      root=$up
    done
    root=$root/.rappel-backup
    ! exists "$root" || is_private "$root" || root=$root-$uid
    if mkdir -m 700 -- "$root" 2>/dev/null && ! is_private "$root"; then rmdir -- "$root"; fi
    is_private "$root" || root=
  fi
  [ -z "$root" ] || (umask 077 && mkdir -p -- "$root$1") 2>/dev/null || root=
}

# Sets backup to the location for this change's backup of the path $1.
allocate() {
  search "$1" && return
  create_root "$at"
  backup=$root$at/$prefix$change
}

# Removes the backup directories that are empty.
clean_up() { [ -z "$root" ] || (cd -- "${root%/*}/" && rmdir -p -- "${root##*/}$at") 2>/dev/null || :; }

# Sets fingerprint to absent, link:TARGET, file:SHA256 or other.
identify() {
  if [ -L "$1" ]; then
    fingerprint=link:$(readlink -- "$1")
  elif [ -f "$1" ] && fingerprint=$(sha256sum 2>/dev/null <"$1"); then
    fingerprint=file:${fingerprint%% *}
  elif [ -e "$1" ]; then
    fingerprint=other
  else
    fingerprint=absent
  fi
}

# Whether the file $1 has the digest that was recorded with the backup. Earlier releases recorded none.
is_intact() {
  { read -r recorded <"$backup.sha256"; } 2>/dev/null || return 0
  [ "$(sha256sum 2>/dev/null <"$1")" = "$recorded" ]
}
