# shellcheck shell=sh
# Reads a member's database into the page cache, and prints how many bytes came from the disk. $1 its data directory
# A new shell starts with empty counters, which include the children that it has waited for.
sh -c 'cat -- "$1" >/dev/null && sed -n "s/^read_bytes: //p" /proc/$$/io' sh "$1/member/snap/db"
