# shellcheck shell=sh
# Creates the sparse images of a host's disks.
# $1 their path without the suffix, which identifies them in the output of losetup, $2 the mkfs command
set -eu
PATH=$PATH:/usr/sbin:/sbin
mkdir -p "${1%/*}"
for image in "$1.root.img" "$1.etcd.img"; do
  rm -f "$image"
  truncate -s 16G "$image"
  "$2" -q "$image"
done
