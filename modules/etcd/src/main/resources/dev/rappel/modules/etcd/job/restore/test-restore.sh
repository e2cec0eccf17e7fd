# shellcheck shell=sh
# Restores snapshot.db in the directory $1, prints the status of the restored database, and removes the directory.
# $2 the restore tool if the host has one, $3 etcd's minor version, $4 its process, whose container may have the tool
directory=$1 tool=$2
trap 'rm -rf -- "$directory"' EXIT
trap 'exit 1' HUP INT TERM
if [ -z "$tool" ] && ! tool_below "$3" "/proc/$4/root"; then
  echo "etcdutl $3 is not installed; copy it (etcdctl before 3.5) from the release archive into the directory of the etcd binary" >&2
  exit 1
fi
export ETCDCTL_API=3
output=$(nice "$tool" snapshot restore "$directory/snapshot.db" --data-dir "$directory/data" 2>&1) || {
  printf '%s\n' "$output" | tail -n 3 >&2
  exit 1
}
# This also checks every page of the database.
nice "$tool" snapshot status "$directory/data/member/snap/db" -w json
