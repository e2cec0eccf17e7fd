# shellcheck shell=sh
# Removes the staged binaries in $1, and that directory unless it holds anything else.
# include: durable.sh
rm -f -- "$1/etcd" "$1/etcdctl" "$1/etcdutl" && rm -rf -- "$1"/.rappel.[0-9]* || exit
[ ! -d "$1" ] || rmdir -- "$1" 2>/dev/null || echo "rappel-undo kept $1"
flush "$1"
