# shellcheck shell=sh
# Prints file $1 in base64, up to $2 bytes. The size is not checked first, because files in /proc report none.
# A pipeline hides the status of head, so it is passed on descriptor 3.
{ status=$({ { head -c "$2" -- "$1"; echo $? >&3; } | base64 >&4; } 3>&1) || exit; } 4>&1
exit "$status"
