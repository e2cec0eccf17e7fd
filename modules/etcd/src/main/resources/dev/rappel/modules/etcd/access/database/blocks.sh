# Prints part of a file in Base64. $1 the file, $2 the first block of 512 bytes, $3 the number of blocks
need dd base64
[ -r "$1" ] || exit 0
# A pipeline has only the status of its last command, but dd prints its statistics once it has finished.
{ report=$({ dd if="$1" bs=512 skip="$2" count="$3" | base64 -w0 >&3; } 2>&1); } 3>&1 || exit
case $report in *[Ee]rror*) ;; *'records out'*) exit 0 ;; esac
echo "${report:-dd failed}" >&2
exit 1
