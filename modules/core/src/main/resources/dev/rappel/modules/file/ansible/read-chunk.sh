# shellcheck shell=sh
# Prints chunk number $3 of file $1 in base64; a chunk has $2 bytes. A pipeline hides the status of dd, so it is passed
# on descriptor 3.
{ status=$({ { dd if="$1" bs="$2" skip="$3" count=1 iflag=fullblock status=none; echo $? >&3; } | base64 >&4; } 3>&1) || exit; } 4>&1
exit "$status"
