# shellcheck shell=sh
# Prints "beneath POINT" for each file system that hides a member's database or WAL, and "unfinished yes" if that could
# not be established. $1 the data directory, $2 the WAL directory, $3 the seconds that each may take
find_hidden_data() {
  find_hidden "$1/member/snap" db "$3"
  find_hidden "$2" '*.wal' "$3"
}

# $1 a directory, $2 a pattern of file names, $3 the seconds
find_hidden() {
  need readlink mountpoint
  directory=$(readlink -m -- "$1") || exit
  pattern=$2 seconds=$3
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
    directory=$1 pattern=$2
    shift 2
    for point; do
      while :; do
        mountpoint -q -- "$point"
        case $? in 0) ;; 1 | 32) break ;; *) exit 1 ;; esac
        umount -n -i -l -- "$point" || exit
        for file in "$directory"/$pattern; do
          if [ -e "$file" ]; then printf "beneath %s\n" "$point" && break 2; fi
        done
      done
    done' sh "$directory" "$pattern" "$@" 2>/dev/null || echo "unfinished yes"
}
