# Ends a member that has left, and keeps its data under other names. $1 unit, $2 its data folder, $3 its folder for the log
systemctl disable --now -- "$1" || exit
now=$(date +%Y%m%d-%H%M%S)
if [ -n "$2" ] && [ -d "$2/member" ]; then
  mv -- "$2/member" "$2/member.removed-$now" || exit
  printf '%s\n' "$2/member.removed-$now"
fi
# The folder itself may be a disk of its own, which cannot be renamed.
if [ -n "$3" ]; then
  for f in "$3"/*.wal; do
    if [ -f "$f" ]; then
      # etcd empties its WAL directory when a new member starts there.
      kept=${2:+$2/member.removed-$now/wal}
      mkdir -p -- "${kept:=$3/removed-$now}" && mv -- "$f" "$kept/" || exit
    fi
  done
fi
