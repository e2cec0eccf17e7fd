# shellcheck shell=sh
# Creates the private file $1, or a directory if $2 is 1. Fails if the path exists.
# include: durable.sh
umask 077
if [ "$2" = 1 ]; then mkdir -- "$1"; else set -C && : >"$1"; fi && flush "$1"
