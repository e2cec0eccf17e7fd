# shellcheck shell=sh
# Prints whether $1 is an empty directory, and whether it is the same file as $2. If $3 is 1, also prints its times,
# and the local times $4 and $5 in seconds unless they are empty.
# shellcheck disable=SC3013
[ ! "$1" -ef "$2" ] || echo same=1
if [ -n "$2" ] && [ -d "$1" ] && [ ! -L "$1" ] && [ -n "$(find "$1" -maxdepth 0 -empty)" ]; then echo empty=1; fi
if [ "$3" = 1 ]; then
  [ ! -e "$1" ] || stat -L --printf 'a=%.9X\nm=%.9Y\n' -- "$1" || exit
  [ -z "$4" ] || date -d "$4" +wanted_a=%s.000000000 || exit
  [ -z "$5" ] || date -d "$5" +wanted_m=%s.000000000 || exit
fi
