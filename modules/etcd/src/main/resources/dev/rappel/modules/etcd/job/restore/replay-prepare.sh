# shellcheck shell=sh
# Restores the database that was sent as a member whose only peer does not exist. $1 the data directory, then the restore tool
d=$1/restoring
shift
said=$(ETCDCTL_API=3 "$@" snapshot restore "$d/snapshot.db" --skip-hash-check --data-dir "$d/data" --name replay \
  --initial-advertise-peer-urls unix://replay:1 --initial-cluster replay=unix://replay:1,absent=unix://absent:1 \
  --initial-cluster-token rappel-replay 2>&1) || { printf '%s\n' "$said" >&2; exit 1; }
rm -f -- "$d/snapshot.db"
