# shellcheck shell=sh
# Creates the account and the directories of a new member
# $1: its data directory; $2: its WAL directory, or nothing.
# include: durable.sh
set -e
getent group etcd >/dev/null || groupadd --system etcd
getent passwd etcd >/dev/null || useradd --system --gid etcd --home-dir "$1" --no-create-home --shell /usr/sbin/nologin etcd
umask 022
mkdir -p /etc/etcd/pki /usr/local/bin
# etcd builds its WAL in a sibling directory, so it needs the parent too.
for directory in "$1" ${2:+"${2%/*}" "$2"}; do
  mkdir -p -- "$directory"
  chown etcd:etcd -- "$directory"
  chmod 700 -- "$directory"
  if command -v restorecon >/dev/null 2>&1; then restorecon -- "$directory"; fi
done
flush /etc/passwd /etc/etcd/pki /usr/local/bin "$1" ${2:+"$2"}
