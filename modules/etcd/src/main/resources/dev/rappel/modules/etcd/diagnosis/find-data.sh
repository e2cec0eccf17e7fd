# shellcheck shell=sh
# Describes a member's data, and where it may be if it is missing. $1 the data directory, $2 the WAL directory,
# $3 the seconds that the search may take
need sed sort readlink systemctl systemd-escape
exists() { [ -e "$1" ]; }
database='' wal=''
[ ! -s "$1/member/snap/db" ] || database=yes
! exists "$2"/*.wal || wal=yes
echo "database ${database:-no}"
echo "wal ${wal:-no}"
# Until its first raft snapshot, a member rebuilds the database from the WAL.
if exists "$2"/0000000000000000-*.wal && ! exists "$1"/member/snap/*.snap; then echo "replayable yes"; fi

for directory in "$1" "$2"; do
  real=$(readlink -m -- "$directory")
  findmnt --fstab -n -l -o TARGET 2>/dev/null | while read -r target; do
    case $real/ in "${target%/}"/*) mountpoint -q -- "$target" || echo "unmounted $target" ;; esac
  done
done

[ -z "$database" ] || [ -z "$wal" ] || exit 0
for directory in "$1" "$2"; do
  above=$(readlink -m -- "$directory")
  while [ "${above:-/}" != / ]; do
    unit=$(systemd-escape --path --suffix=mount -- "$above") || exit
    file=$(systemctl show -p FragmentPath -- "$unit") || exit
    case $file in
    FragmentPath=/run/systemd/generator/*) ;; # from fstab
    FragmentPath=/*) mountpoint -q -- "$above" || printf 'inactive %s\n' "$unit" ;;
    esac
    above=${above%/*}
  done
done
# What Rappel has moved aside belongs to a former member or cluster.
found=$(timeout "$3" find "${1%/*}/" "$1/" /var/lib/ /var/tmp/ /srv/ /mnt/* /data*/ /opt/ /root/ /home/ /tmp/ /*.etcd/ -xdev -maxdepth 5 \
  \( -name 'member.before-*' -o -name '*removed-*' -o -name '*.failed-*' -o -name rappel -o -name overlay2 -o -name containerd \) -prune \
  -o -name '????????????????-????????????????.wal' -print 2>/dev/null)
# find exits with 1 because some of these directories do not exist.
[ $? -le 1 ] || echo "unfinished yes"
printf '%s\n' "$found" | sed -n 's,/[^/]*\.wal$,,p' | sort -u | while read -r other; do
  # shellcheck disable=SC3013 # dash, bash and busybox have it
  [ "$other" -ef "$2" ] || echo "elsewhere $other"
done
exit 0
