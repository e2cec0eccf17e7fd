# Makes a member's data of the snapshot that was sent. $1 the data directory, then the program and its options; $token is
# the new cluster's, $bump the revision bump, $origins the ids of the clusters that this and earlier snapshots came from,
# $replaced the ids of the clusters whose data this and earlier restores replaced, $revision the first revision, $unit the member's
# shellcheck disable=SC2154
# include: durable-trees.sh
d=$1/restoring like=$1
shift
[ "$bump" -le 0 ] || set -- "$@" --bump-revision "$bump" --mark-compacted
said=$("$@" --initial-cluster-token "$token" --data-dir "$d/data" 2>&1) || { printf '%s\n' "$said" >&2; exit 1; }
rm -f -- "$d/snapshot.db"
printf '%s\n' "$bump" > "$d/data/member/restored-bump" || exit
printf '%s\n' "$revision" > "$d/data/member/restored-revision" || exit
printf '%s\n' "$origins" > "$d/data/member/restored-from" || exit
printf '%s\n' "$replaced" > "$d/data/member/restored-over" || exit
# The marker says that the data is complete, so it comes last.
marker=$d/data/member/restored
printf '%s\n' "$token" > "$marker.new" && give_to_member "$unit" "$like" "$d" || exit
flush_tree "$d" && replace_files "$marker.new" "$marker"
