# shellcheck shell=sh
# Moves a stopped member's data to a new directory, and prints that.
# $1 the data directory, $2 the WAL directory, either of which may be empty; $3 the new directory's name up to the date
# include: durable-copies.sh
umask 077
kept=$3$(date +%Y%m%d-%H%M%S)
if [ -n "$1" ] && [ -d "$1/member" ]; then replace_files "$1/member" "$kept" || exit; fi
# The WAL directory may be a mount point, which cannot be renamed, and etcd empties it when a new member starts there.
if [ -n "$2" ]; then
  # A restore has left the WAL that it replaced in member.before-TIME.
  for old in "$2"/member.before-*/* "$2"/*.broken "$2"/*.wal; do
    [ -f "$old" ] || continue
    to=$kept/wal/${old#"$2"/}
    mkdir -p -- "${to%/*}" && move_file "$old" "$to" || exit
  done
  for old in "$2"/member.before-*; do
    if [ -d "$old" ]; then rmdir -- "$old" || exit; fi
  done
fi
flush "$kept/wal" ${1:+"$1"} ${2:+"$2"}
[ ! -d "$kept" ] || printf '%s\n' "$kept"
