# shellcheck shell=sh
# Sets the access time of $1 to $2 and its modification time to $3: "now", a date, or empty to keep it.
# Setting both to now needs only write permission, not ownership.
[ "$2$3" != nownow ] || exec touch -c -- "$1"
[ -z "$2" ] || touch -c -a -d "$2" -- "$1" || exit
[ -z "$3" ] || touch -c -m -d "$3" -- "$1"
