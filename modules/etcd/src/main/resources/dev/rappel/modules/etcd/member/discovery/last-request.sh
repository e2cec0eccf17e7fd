# shellcheck shell=sh
# Dumps the 40 bytes before the newest matching v2 request in a WAL.
# $1 the WAL directory; $2 a pattern for grep -E, in printf's escapes; $3 the index of the raft snapshot, as 16 hex digits
need tr grep tail od
cd -- "$1" || exit
# shellcheck disable=SC2059 # it has the escapes
request=$(printf "$2")
snapshot=$3
set --
for segment in *.wal; do [ ! -f "$segment" ] || set -- "$segment" "$@"; done
for segment; do
  # A segment is preallocated as 64 MiB of zeros, which would be a single line, and a path's length byte may equal a
  # newline. The marker shows that tr has reached the end.
  matches=$({ tr '\n\000' '\001\n' <"$segment" && printf '\nend-of-segment\n'; } |
    grep -aboE -e "$request" -e '^end-of-segment$' | tail -n 2) || exit
  case $matches in
  *:*:end-of-segment)
    od -An -v -tx1 -j "$((${matches%%:*} - 40))" -N 40 "$segment"
    exit
    ;;
  *:end-of-segment) ;;
  *) exit 1 ;;
  esac
  # A name ends with the index of the segment's first entry, so the older ones precede the snapshot.
  first=${segment##*-}
  [ "$((0x${first%.wal}))" -gt "$((0x$snapshot))" ] || exit 0
done
