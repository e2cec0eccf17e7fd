# shellcheck shell=sh
# Prints chunk number $3 of file $1 in base64; a chunk has $2 bytes. The caller checks the length.
dd if="$1" bs="$2" skip="$3" count=1 iflag=fullblock status=none | base64 -w 0
