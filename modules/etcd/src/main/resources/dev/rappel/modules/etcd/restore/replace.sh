# Puts the restored data in the place of the present one, which is kept beside it; what a cut-off run has done of that
# stays done. $1 the data directory, $2 the directory of the write-ahead log where it has one of its own; $token is the new
# cluster's, and ends with the time that the old data is named for
# shellcheck disable=SC2154
d=$1 new=$1/restoring/data/member wal=$2 kept=member.before-${token##*-}
if [ -n "$wal" ] && [ -d "$new/wal" ]; then
  mkdir -p -- "$wal/$kept" && chown --reference="$wal" -- "$wal/$kept" || exit
  for f in "$wal"/*.wal "$wal"/*.tmp "$wal"/*.broken; do
    [ ! -e "$f" ] || [ -e "$wal/$kept/${f##*/}" ] || mv -- "$f" "$wal/$kept/" || exit
  done
  mv -f -- "$new/wal"/* "$wal/" && rmdir -- "$new/wal" || exit
fi
if [ -d "$new" ]; then
  [ ! -e "$d/member" ] || mv -T -- "$d/member" "$d/$kept" || exit
  mv -T -- "$new" "$d/member" || exit
fi
rm -rf -- "$d/restoring"
sync -f -- "$d" 2>/dev/null || sync
