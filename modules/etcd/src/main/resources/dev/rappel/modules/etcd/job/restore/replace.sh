# Puts the restored data in the place of the present one, which is kept beside it; what a cut-off run has done of that
# stays done. $1 the data directory, $2 the directory of the write-ahead log where it has one of its own; $token is the new
# cluster's, and ends with the time that the old data is named for
# shellcheck disable=SC2154
# include: durable-copies.sh
umask 077
d=$1 new=$1/restoring/data/member wal=$2 kept=member.before-${token##*-}
if [ -n "$wal" ] && [ -n "$(ls -- "$new/wal" 2>/dev/null)" ]; then
  mkdir -p -- "$wal/$kept" && chown --reference="$wal" -- "$wal/$kept" || exit
  for f in "$wal"/*.wal "$wal"/*.tmp "$wal"/*.broken; do
    if [ ! -e "$f" ] || [ -e "$wal/$kept/${f##*/}" ]; then continue; fi
    # An interrupted attempt may have copied the restored segment already.
    if [ -f "$new/wal/${f##*/}" ] && [ "$(sha256sum < "$f")" = "$(sha256sum < "$new/wal/${f##*/}")" ]; then continue; fi
    replace_files "$f" "$wal/$kept/${f##*/}" || exit
  done
  for f in "$new/wal"/*; do link_or_copy "$f" "$wal/${f##*/}" || exit; done
  replace_files "$new/wal" "$d/restoring/copied-wal" || exit
fi
if [ -d "$new" ]; then
  [ ! -e "$d/member" ] || replace_files "$d/member" "$d/$kept" || exit
  replace_files "$new" "$d/member" || exit
fi
rm -rf -- "$d/restoring"
flush "$d/member"
