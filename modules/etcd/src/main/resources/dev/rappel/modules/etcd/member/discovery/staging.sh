# shellcheck shell=sh
# A release that is staged in etcd_staging_dir has a symlink in the default directory, by which all commands find it.
# include: durable.sh

# Sets release to the directory that holds the binaries of the staged release $1.
locate_release() {
  release=$1
  [ ! -L "$1" ] || release=$(readlink -- "$1") || exit
  case ${release##*/} in "rappel-etcd-${1##*/}") ;; *) release=$1 ;; esac
}

# Removes the staged release $1. Fails if its directory remains, because it holds other files.
remove_release() {
  locate_release "$1"
  rm -f -- "$release/etcd" "$release/etcdctl" "$release/etcdutl" && rm -rf -- "$release"/.rappel.[0-9]* || exit
  [ ! -d "$release" ] || rmdir -- "$release" 2>/dev/null
  flush "$release"
  [ ! -d "$release" ] || return
  [ ! -L "$1" ] || { rm -f -- "$1" && flush "$1"; }
}
