# shellcheck shell=sh
# Describes what a member would find in its directories. It starts no program.
# $1 the data directory of the next start, $2 its WAL directory, $3 the data directory in use until now, if any
database=member/snap/db
[ ! -s "$1/$database" ] || echo "database yes"
for segment in "$2"/*.wal; do
  [ ! -f "$segment" ] || echo "wal yes"
  break
done
newest=
for snapshot in "$1"/member/snap/*-*.snap; do
  [ ! -f "$snapshot" ] || newest=${snapshot##*/}
done
[ -z "$newest" ] || echo "snapshot $newest"
if [ -n "$3" ] && [ -s "$3/$database" ]; then
  # shellcheck disable=SC3013 # dash, bash and busybox have it
  if [ "$1/$database" -ef "$3/$database" ]; then echo "previous same"; else echo "previous other"; fi
fi
exit 0
