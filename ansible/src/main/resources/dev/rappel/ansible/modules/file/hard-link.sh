# shellcheck shell=sh
# Creates the hard link $2 to $1.
# shellcheck disable=SC3013
# include: durable.sh
[ "$1" -ef "$2" ] || { ln -L -T -- "$1" "$2" && flush "$2"; }
