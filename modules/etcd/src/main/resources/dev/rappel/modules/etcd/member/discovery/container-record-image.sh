# shellcheck shell=sh
# Records the etcd version of an image, unless the host does not have it.
# $1 the engine, $2 the image, $3 its etcd version, $4 "staged", or "replaced" for one that a rollback may return to
# include: durable.sh
id=$("$1" image inspect --format '{{.Id}}' "$2" 2>/dev/null) || exit 0
mkdir -p /var/lib/rappel/etcd && echo "$4 $3 $id $2" >> /var/lib/rappel/etcd/images && flush /var/lib/rappel/etcd/images
