# How far a member's data is restored. $1 the data directory, $2 the program that
# restores, if there is one, $3 the directory of the write-ahead log where it has one of its own
need cat stat head base64 grep
d=$1
say() { printf '%s=%s\n' "$1" "$2"; }
[ ! -d "$d/member" ] || say data yes
t=
{ read -r t < "$d/member/restored"; } 2>/dev/null
say live "$t"
[ ! -d "$d/member.before-${t##*-}" ] || say kept "$d/member.before-${t##*-}"
# etcd writes to its database as soon as it starts.
[ ! "$d/member/snap/db" -nt "$d/member/restored" ] || say started yes
t=
{ read -r t < "$d/restoring/data/member/restored"; } 2>/dev/null
say ready "$t"
say live_bump "$(cat -- "$d/member/restored-bump" 2>/dev/null)"
say live_revision "$(cat -- "$d/member/restored-revision" 2>/dev/null)"
say ready_bump "$(cat -- "$d/restoring/data/member/restored-bump" 2>/dev/null)"
say origins "$(cat -- "$d/member/restored-from" 2>/dev/null)"
say replaced "$(cat -- "$d/member/restored-over" 2>/dev/null)"
[ ! -f "$d/member/snap/db" ] || say db_size "$(stat -L -c %s -- "$d/member/snap/db")"
# Prints the beginning of the newest WAL segment in a directory, which has the cluster id.
wal_head() {
  newest=
  for f in "$1"/*.wal; do [ ! -f "$f" ] || newest=$f; done
  [ -z "$newest" ] || head -c 96 -- "$newest" | base64 -w0
}
say wal "$(wal_head "${3:-$d/member/wal}")"
say old_wals "$(for old in "$d"/member.before-*/wal "${3:-$d}"/member.before-*; do printf '%s ' "$(wal_head "$old")"; done)"
[ -z "$t" ] || [ -n "$(wal_head "$d/restoring/data/member/wal")" ] || say replacing yes
for old in "$d/member.before-${t##*-}" "${3:-$d}/member.before-${t##*-}"; do
  [ -z "$t" ] || [ ! -d "$old" ] || say replacing yes
done
if [ -n "$2" ] && "$2" snapshot restore --help 2>&1 | grep -q -e --bump-revision; then say bumps yes; fi
exit 0
