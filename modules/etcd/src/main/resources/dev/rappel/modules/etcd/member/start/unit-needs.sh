# shellcheck shell=sh
# Prints the needs of a unit that the host does not meet.
# The arguments are pairs: user NAME, file PATH, credential PATH, or data PATH for a directory that must be within one that
# an earlier pair names as writable
need id readlink
nl='
' writable=''
while [ $# -gt 1 ]; do
  case $1 in
  user) yes_or_no id -u -- "$2" >/dev/null 2>&1 || echo "user $2" ;;
  file | credential) [ -e "$2" ] || printf '%s %s\n' "$1" "$2" ;;
  writable) writable=$writable$nl$(readlink -m -- "$2")$nl || exit ;;
  data)
    path=$(readlink -m -- "$2") || exit
    while [ -n "$path" ]; do
      case $writable in *"$nl$path$nl"*) break ;; esac
      path=${path%/*}
    done
    [ -n "$path" ] || printf 'data %s\n' "$2"
    ;;
  esac
  shift 2
done
