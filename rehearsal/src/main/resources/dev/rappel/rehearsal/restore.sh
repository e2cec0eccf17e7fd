# shellcheck shell=sh
# Creates a member's data directory and restores the snapshot on standard input into it. Without restore options, as
# for a learner, the directory stays empty.
# Arguments: the service's owner; path, mode and owner of the data directory, and of the WAL directory; the options.
set -eu
owner=$1 data=$(realpath -m "$2") wal=${5:+$(realpath -m "$5")}
mkdir -p "$data" ${wal:+"$wal"}
chmod "$3" "$data"
chown "$4" "$data"
if [ -n "$wal" ]; then
    chmod "$6" "$wal"
    chown "$7" "$wal"
fi
shift 7
[ $# -gt 0 ] || exit 0

work=$(mktemp -d /var/tmp/rappel-twin.XXXXXX)
trap 'rm -rf "$work"' EXIT
cat >"$work/snapshot"
tool=/opt/rappel-twin/etcdutl
[ -e $tool ] || tool=/opt/rappel-twin/etcdctl
ETCDCTL_API=3 $tool snapshot restore "$work/snapshot" --data-dir "$work/data" "$@"
chown -R "$owner" "$work/data"
if [ -n "$wal" ]; then
    mv "$work/data/member/wal/"* "$wal/"
    rmdir "$work/data/member/wal"
fi
cp -al "$work/data/member" "$data/" 2>/dev/null || cp -a "$work/data/member" "$data/"
# Otherwise etcd's first fsync would write the whole database and distort the first measurements.
sync "$data/member/snap/db"
