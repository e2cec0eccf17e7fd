# shellcheck shell=sh
# Creates the user and the group etcd
# $1: the home directory.
# include: durable.sh
set -e
getent group etcd >/dev/null || groupadd --system etcd
getent passwd etcd >/dev/null || useradd --system --gid etcd --home-dir "$1" --no-create-home --shell /usr/sbin/nologin etcd
flush /etc/passwd /etc/group
