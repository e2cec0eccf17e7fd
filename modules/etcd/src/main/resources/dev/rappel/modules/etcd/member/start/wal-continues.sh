# shellcheck shell=sh
# Prints "ahead" if the WAL in directory $2 has records beyond the end of the WAL in directory $1.
newest() {
  segment=''
  for file in "$1"/*.wal; do [ ! -f "$file" ] || segment=${file##*/}; done
}
newest "$1"
old=$segment
newest "$2"
[ -n "$segment" ] || exit 0
if [ "$segment" != "$old" ]; then
  printf '%s\n' "$segment" "$old" | sort -C
  case $? in 0) ;; 1) echo ahead ;; *) exit 1 ;; esac
  exit 0
fi
# A segment is preallocated with zeros, so an appended record first differs where the old one has nothing left.
before=$1/$old after=$2/$old
need tail tr head wc
: <"$before" || exit
: <"$after" || exit
# Sets sum to the checksum and the length of the first $1 bytes of file $2.
prefix_sum() { sum=$(head -c "$1" -- "$2" | cksum) && [ "${sum#* }" = "$1" ] || exit; }
difference=$(cmp -- "$before" "$after" 2>&1) && exit 0
case $difference in
*' differ: '*) offset=${difference##* differ: } offset=${offset#* } offset=${offset%%,*} ;;
*"EOF on"*) exit 0 ;;
*)
  # Without cmp, bisect for the first byte that differs.
  need stat cksum
  size=$(stat -L -c %s -- "$before") && other_size=$(stat -L -c %s -- "$after") || exit
  [ "$size" -le "$other_size" ] || size=$other_size
  equal=0 offset=$((size + 1))
  while [ $((offset - equal)) -gt 1 ]; do
    middle=$(((equal + offset) / 2))
    prefix_sum "$middle" "$before"
    old_sum=$sum
    prefix_sum "$middle" "$after"
    if [ "$sum" = "$old_sum" ]; then equal=$middle; else offset=$middle; fi
  done
  [ "$offset" -le "$size" ] || exit 0
  ;;
esac
# Counts to 1 for the newline of echo alone, and to 0 if a program has failed.
rest=$({ tail -c "+$offset" -- "$before" && echo; } | tr -d '\0' | wc -c) || exit
case $rest in 0) exit 1 ;; 1) echo ahead ;; esac
