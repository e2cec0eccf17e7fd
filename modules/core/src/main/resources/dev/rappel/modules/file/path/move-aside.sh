# shellcheck shell=sh disable=SC2154
# Removes $1 by moving it to its backup. Fails if a file system is mounted under it, because the mount would move too.
# include: ./backup-notes.sh
exists "$1" || exit 0
allocate "$1"
findmnt -lno TARGET | while IFS= read -r mounted; do
  case $mounted/ in "$at/${1##*/}"/*)
    echo "$mounted is a mount point: unmount it first" >&2
    exit 1
    ;;
  esac
done || { clean_up; exit 1; }
# An earlier act of this change may have backed up the original.
if exists "$backup"; then
  backup=$backup.$$
else
  note_digest_if_idle "$1"
  note_label "$1"
  flush_content "$backup.sha256" && flush_content "$backup.label" || exit
fi
replace_files "$1" "$backup"
