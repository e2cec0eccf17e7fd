# shellcheck shell=sh
# Prints the meta pages of the bbolt database $1 and the pages of its root bucket, before etcd can reuse them.
# Each line has an offset and the 64-bit words there, in hexadecimal.
# shellcheck disable=SC2046,SC2086 # the words are split on purpose
file=$1
size=$(($(od -An -tu4 -j24 -N4 "$file")))
# A damaged file may claim any size, and any number of children.
[ $size -ge 512 ] && [ $size -le 65536 ] || exit 0
# show OFFSET BYTES
show() {
  words=$(od -An -v -tx8 -j"$1" -N"$2" "$file") || exit
  echo "$1" $words
}
show 0 $((size + 80))
set -- $words
root=$5 transaction=$9
shift $((size / 8))
[ $((0x$9)) -lt $((0x$transaction)) ] || root=$5
# A page may overflow into the next.
show $((0x$root * size)) $((2 * size))
set -- $words
# Only a branch page has children.
children=$(((0x$2 & 1) * (0x$2 >> 16 & 0xffff)))
[ $children -le 16 ] || exit 0
while [ $children -gt 0 ]; do
  shift 2
  show $((0x$2 * size)) $((2 * size))
  children=$((children - 1))
done
