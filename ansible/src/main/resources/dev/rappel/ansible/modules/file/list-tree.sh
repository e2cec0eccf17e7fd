# shellcheck shell=sh
# Prints the relative path of directory $1 and everything in it, as NUL-terminated fields in base64. Prints
# nothing if $1 is not a directory. A pipeline hides the status of find, so it is passed on descriptor 3.
[ -d "$1" ] || exit 0
{ status=$({ { find -H "$1" -name '.rappel-backup*' -prune -o -printf '%P\0'; echo $? >&3; } | base64 >&4; } 3>&1) || exit; } 4>&1
exit "$status"
