# shellcheck shell=sh
# Describes a member's data, and where it may be if it is missing. $1 the data directory, $2 the WAL directory,
# $3 the seconds that the search may take
need sed sort readlink
exists() { [ -e "$1" ]; }
database='' wal=''
[ ! -s "$1/member/snap/db" ] || database=yes
! exists "$2"/*.wal || wal=yes
echo "database ${database:-no}"
echo "wal ${wal:-no}"
# Until its first raft snapshot, a member rebuilds the database from the WAL.
if exists "$2"/0000000000000000-*.wal && ! exists "$1"/member/snap/*.snap; then echo "replayable yes"; fi

[ -z "$database" ] || [ -z "$wal" ] || exit 0
# What Rappel has moved aside belongs to a former member or cluster.
found=$(timeout "$3" find "${1%/*}/" "$1/" /var/lib/ /var/tmp/ /srv/ /mnt/* /data*/ /opt/ /root/ /home/ /tmp/ /*.etcd/ -xdev -maxdepth 5 \
  \( -name 'member.before-*' -o -name '*removed-*' -o -name '*.failed-*' -o -name rappel -o -name overlay2 -o -name containerd \) -prune \
  -o -name '????????????????-????????????????.wal' -print 2>/dev/null)
# find exits with 1 because some of these directories do not exist.
[ $? -le 1 ] || echo "unfinished yes"
found=$(printf '%s\n' "$found" | sed -n 's,/[^/]*\.wal$,,p') || exit
found=$(printf '%s\n' "$found" | sort -u) || exit
# A WAL that a server has open is that server's, and must not be moved.
open=$(find /proc/[0-9]*/fd -lname '*.wal' -printf '%l\n' 2>/dev/null) || [ $? = 1 ] || exit
printf '%s\n' "$found" | while IFS= read -r other; do
  real=$(readlink -m -- "${other:-/}") || exit
  case $open in *"$real"/????????????????-*) continue ;; esac
  # shellcheck disable=SC3013 # dash, bash and busybox have it
  [ -z "$other" ] || [ "$other" -ef "$2" ] || printf 'elsewhere %s\n' "$other"
done || exit

# A search cannot see beneath a file system that was mounted over the data.
find_hidden_data "$1" "$2" "$3"
