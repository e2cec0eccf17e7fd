# shellcheck shell=sh
# Functions for reverting one file. Their parameters: $1 the file, $2 its SHA-256 before the change, $3 that after it,
# $4 its backup, if it needs one. "-" is the digest of a file that does not exist.
# include: durable.sh
digest() {
  sum=-
  [ ! -f "$1" ] || sum=$(openssl dgst -sha256 -r < "$1" 2>/dev/null || sha256sum < "$1")
  echo "${sum%% *}"
}

# Prints the digest after the change. It may be given as the path of a file with the same content.
written() { case $3 in /*) digest "$3" ;; *) echo "$3" ;; esac; }

# The backup of a binary behind a version link is the directory that the link led to.
has_backup() {
  [ -n "$4" ] || return 0
  [ -d "$4" ] || { [ "$(digest "$4")" = "$2" ]; return; }
  real=$(readlink -f -- "$1")
  [ "$(digest "$4/${real##*/}")" = "$2" ] || [ "$(digest "$4/${1##*/}")" = "$2" ]
}

# Ends the script unless the backup is intact: with success if the file needs none.
require_backup() {
  has_backup "$@" && return
  [ "$(digest "$1")" != "$2" ] || exit 0
  echo "rappel-undo no_backup $1"
  echo "cannot restore $1: its backup $4 is missing or has changed" >&2
  exit 1
}

# Reports the file's state. $5 the subject to report
inspect() {
  case $(digest "$1") in
  "$2") echo "rappel-undo reverted $5"; return ;;
  "$(written "$@")") echo "rappel-undo applied $5" ;;
  *) echo "rappel-undo modified $5" ;;
  esac
  has_backup "$@" || echo "rappel-undo no_backup $5"
}

# Saves a modified file before it is restored. Ends the script if the file must stay as it is.
preserve() {
  require_backup "$@"
  current=$(digest "$1")
  case $current in "$2" | - | "$(written "$@")") return ;; esac
  if [ "$2" = - ]; then
    echo "rappel-undo kept $1"
    exit 0
  fi
  saved=${1%/*}/.${1##*/}.rappel-modified-$(printf %.8s "$current")
  cp -p -- "$1" "$saved" && flush "$saved" || exit
  echo "rappel-undo saved $saved"
}
