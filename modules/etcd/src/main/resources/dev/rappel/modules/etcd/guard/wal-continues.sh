# shellcheck shell=sh
# Succeeds if the WAL in directory $2 has records beyond the end of the WAL in directory $1.
newest() {
  segment=''
  for file in "$1"/*.wal; do [ ! -f "$file" ] || segment=${file##*/}; done
}
newest "$1"
old=$segment
newest "$2"
[ -n "$segment" ] || exit 1
if [ "$segment" != "$old" ]; then
  [ "$(printf '%s\n' "$old" "$segment" | sort | tail -n 1)" = "$segment" ]
  exit
fi
# A segment is preallocated with zeros, so an appended record first differs where the old one has nothing left.
offset=$(cmp -l -- "$1/$old" "$2/$old" 2>/dev/null | awk '{ print $1; exit }')
[ -n "$offset" ] && [ -z "$(tail -c "+$offset" -- "$1/$old" | tr -d '\0' | head -c 1 | od -An)" ]
