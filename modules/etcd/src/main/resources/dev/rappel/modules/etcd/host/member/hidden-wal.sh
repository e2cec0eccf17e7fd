# shellcheck shell=sh
# Prints "beneath POINT" for each file system that hides a WAL in directory $1, and "unfinished yes" if that could not
# be established. $2 the seconds that it may take
find_hidden_wal() {
  need readlink mountpoint
  directory=$(readlink -m -- "$1") || exit
  seconds=$2
  set --
  point=$directory
  while [ -n "$point" ]; do
    mountpoint -q -- "$point" 2>/dev/null
    case $? in 0) set -- "$@" "$point" ;; 1 | 32) ;; *) exit 1 ;; esac
    point=${point%/*}
  done
  [ $# -gt 0 ] || return 0

  # Each is detached in a private mount namespace, which leaves the mounts of the host as they are.
  # shellcheck disable=SC2016 # the inner shell expands them
  timeout "$seconds" unshare --mount --propagation private sh -c '
    directory=$1
    shift
    for point; do
      while :; do
        mountpoint -q -- "$point"
        case $? in 0) ;; 1 | 32) break ;; *) exit 1 ;; esac
        umount -n -i -l -- "$point" || exit
        for file in "$directory"/*.wal; do
          if [ -e "$file" ]; then printf "beneath %s\n" "$point" && break 2; fi
        done
      done
    done' sh "$directory" "$@" 2>/dev/null || echo "unfinished yes"
}
