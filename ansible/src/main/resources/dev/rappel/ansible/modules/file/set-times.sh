# shellcheck shell=sh
# Sets the access time of $1 to $2 and its modification time to $3: "now", a date, or empty to keep it.
# Setting both to now needs only write permission, not ownership.
# include: durable.sh
if [ "$2$3" = nownow ]; then
  touch -c -- "$1" || exit
else
  [ -z "$2" ] || touch -c -a -d "$2" -- "$1" || exit
  [ -z "$3" ] || touch -c -m -d "$3" -- "$1" || exit
fi
# A file of the kernel cannot be flushed.
flush "$(readlink -f -- "$1")" 2>/dev/null || :
