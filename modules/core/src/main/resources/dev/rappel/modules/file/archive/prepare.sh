# shellcheck shell=sh disable=SC2154
# Begins the notes of an extraction into $1. $2 identifies it, $3 is the archive on the host or empty; then the names.
allocate "$notes"
cd -- "$1" || exit
umask 077
printf %s "$2" >"$backup.id" || exit
[ -z "$3" ] || sha256sum <"$3" >"$backup.source" || exit
[ -z "$3" ] || stat -L -c %.9W -- "$3" >"$backup.created" 2>/dev/null
shift 3
printf './%s\0' "$@" >"$backup.names" && manifest >"$backup.new" && flush "$backup".* &&
  replace_files "$backup.new" "$backup.original"
