# shellcheck shell=sh
# Creates the hard link $2 to $1 if $3 is 1. Otherwise removes it, provided that it is still a link to $1.
# shellcheck disable=SC3013
if [ "$1" -ef "$2" ]; then
  [ "$3" = 1 ] || [ -L "$2" ] || rm -f -- "$2"
elif [ "$3" = 1 ]; then
  ln -L -T -- "$1" "$2"
fi
