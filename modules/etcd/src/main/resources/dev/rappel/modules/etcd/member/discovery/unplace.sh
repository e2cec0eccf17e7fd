# Takes away what place.sh made. $1 the link, which leads to the old version again, $2 where it was turned to, $3 where the
# old program stayed, $4 stays, where that was there before
# include: ./binaries.sh
case $2 in /*) to=$2 ;; *) to=${1%/*}/$2 ;; esac
[ "$4" = stays ] || rm -f -- "$3"
forget_digest "$3"
# Whether place.sh has created it. Earlier releases recorded that in /run.
is_placed() {
  grep -qsxF -e "$(basename -- "$to")" "$to/.rappel-created" || grep -qsxF -e "$to" /run/rappel/turned ||
    { [ -f "$to" ] && grep -qsxF -e "$(sha256sum < "$to") $to" /var/lib/rappel/etcd/placed; }
}
removed=${to%/}.rappel-new
rm -rf -- "$removed"
if [ ! -e "$to" ] || ! is_placed; then :
elif [ -n "$(edited_files "$to" 2>/dev/null)" ]; then echo "rappel-undo kept $to"
else
  # A half-deleted directory would pass for the operator's.
  replace_files "$to" "$removed" && rm -rf -- "$removed" || exit
fi
# The etcdutl that place.sh has put beside a single program goes with etcd.
tool=${to%/*}/etcdutl
if [ "${to##*/}" = etcd ] && [ ! -e "$to" ] && [ -f "$tool" ] &&
  grep -qsxF -e "$(sha256sum < "$tool") $tool" /var/lib/rappel/etcd/placed; then rm -f -- "$tool"; fi
flush "$3" "$to"
