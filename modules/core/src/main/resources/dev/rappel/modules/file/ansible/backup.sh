# shellcheck shell=sh
# Copies file $1 to $2 with its owner, mode and times. Never overwrites.
# include: durable.sh
[ ! -f "$1" ] || [ -e "$2" ] || [ -L "$2" ] || { cp -pL -- "$1" "$2" && flush "$2"; }
