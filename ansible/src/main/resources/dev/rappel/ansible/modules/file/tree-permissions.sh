# shellcheck shell=sh
# Summarizes the contents of directory $1 if $2 is 1, or else the entry $1 itself. Prints NUL-terminated fields in
# base64: the canonical path; a line "COUNT TYPE MODE UID GID" for each combination that occurs; and, if $3 is 1, the
# target type, directory and target of each link that leads somewhere.
if [ "$2" = 1 ]; then
  [ -d "$1" ] || exit 0
  root=$(realpath -- "$1") || exit
  follow=$3
  set -- -mindepth 1
else
  root=$1 follow=0
  set -- -maxdepth 0
fi
# Rappel's backups are at the top of a file system, and keep their permissions.
set -- "$@" -ignore_readdir_race ! \( -name '.rappel-backup*' -prune \)
groups=$({ find "$root" "$@" -printf '%y %m %U %G\n' || echo failed; } | sort | uniq -c)
case $groups in *failed*) exit 1 ;; esac
{
  printf '%s\0%s\0' "$root" "$groups"
  [ "$follow" != 1 ] || find "$root" "$@" -type l -printf '%Y\0%h\0%l\0'
} | base64
