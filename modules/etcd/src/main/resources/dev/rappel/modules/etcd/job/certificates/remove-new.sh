# shellcheck shell=sh
# Removes a file that was not there before, and its directory if that is empty then. $1: the file
# include: durable.sh
rm -f -- "$1" || exit
rmdir -- "${1%/*}" 2>/dev/null || :
flush "$1"
