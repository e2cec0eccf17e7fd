# shellcheck shell=sh
# Creates $1 as a private $2: "file" or "directory". Fails if the path exists, unless $3 is "resumed" and it is the user's own.
# include: durable.sh
umask 077
# shellcheck disable=SC3067
if [ "$3" = resumed ] && [ ! -L "$1" ] && [ -O "$1" ]; then
  :
elif [ "$2" = directory ]; then
  mkdir -- "$1"
else
  set -C && : >"$1"
fi && flush "$1"
