# shellcheck shell=sh
# Prints each data directory with a database other than that of data directory $1, among $2… or, if there is none, in
# the places that packages use.
open=$1
shift
[ $# -gt 0 ] || set -- /var/lib/etcd /var/lib/etcd/* /*.etcd
for directory; do
  # shellcheck disable=SC3013 # dash, bash and BusyBox have it
  [ ! -s "$directory/member/snap/db" ] || [ "$directory" -ef "$open" ] || printf '%s\n' "$directory"
done
