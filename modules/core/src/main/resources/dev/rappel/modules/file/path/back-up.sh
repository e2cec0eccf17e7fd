# shellcheck shell=sh disable=SC2154
# Backs up the file or link $1, if there is one. Unless $2 is empty, it is noted as the fingerprint of the new content.
# include: ./backup-notes.sh
[ -f "$1" ] || [ -L "$1" ] || [ -n "$2" ] || exit 0
allocate "$1"
[ -z "$2" ] || (umask 077 && printf %s "$2" >"$backup.written" && flush "$backup.written") || exit
if [ -f "$1" ] && ! exists "$backup"; then
  if [ -n "$2" ]; then note_digest "$1"; elif [ -z "${is_hashed-}" ]; then note_digest_if_idle "$1"; fi
  note_label "$1"
  flush_content "$backup.sha256" && flush_content "$backup.label" || exit
fi
if exists "$backup" || { [ ! -f "$1" ] && [ ! -L "$1" ]; } || ln -P -- "$1" "$backup" 2>/dev/null; then
  flush "$backup"
  exit
fi
# A user can neither link another user's file nor copy its owner. The original becomes the backup in that case.
cp -a -- "$1" "$backup.copy" || { discard; exit 1; }
if [ "$(stat -c %u:%g -- "$backup.copy")" = "$(stat -c %u:%g -- "$1")" ]; then
  replace_files "$backup.copy" "$backup"
else
  replace_files "$1" "$backup" "$backup.copy" "$1"
fi
