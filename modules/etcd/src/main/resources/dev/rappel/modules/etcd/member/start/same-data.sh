# shellcheck shell=sh
# Prints "same" if directory $2 has the database and the WAL segments of directory $1, byte for byte, and no others.
need sha256sum
digests() (
  cd -- "$1" 2>/dev/null || exit 0
  for file in db ./*.wal ./*.snap member/snap/db member/snap/*.snap member/wal/*.wal; do
    [ ! -f "$file" ] || sha256sum -- "$file" || exit
  done
)
one=$(digests "$1") && other=$(digests "$2") || exit
[ "$one" != "$other" ] || echo same
