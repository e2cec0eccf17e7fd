# shellcheck shell=sh
# Prints the names of the segments in the WAL directory $1.
for segment in "$1"/*.wal; do
  [ ! -f "$segment" ] || printf '%s\n' "${segment##*/}"
done
