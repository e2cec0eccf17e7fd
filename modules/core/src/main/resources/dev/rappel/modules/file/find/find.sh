# shellcheck shell=sh
# Lists directory $1 and its entries down to depth $2 as NUL-terminated fields, in base64 because names may contain
# any byte. The first record is the host's time. Prints nothing if $1 is not a directory.
[ -d "$1" ] || exit 0
format='%y %Y %m %U %G %s %i %D %n %A@ %T@ %C@\0%u\0%g\0%P\0'
list() {
  printf '%s\0' "$(date +%s.%N)"
  find -H "$1" -ignore_readdir_race -maxdepth "$2" -name '.rappel-backup*' -prune -o \
    -type d ! -readable -printf "denied $format" -prune -o -printf "readable $format"
  # A pipeline hides this status.
  echo $? >&3
}
{ status=$({ list "$@" | base64 >&4; } 3>&1) || exit; } 4>&1
exit "$status"
