# Takes away what place.sh made. $1 the link, which leads to the old version again, $2 where it was turned to, $3 where the
# old program stayed, $4 stays, where that was there before
case $2 in /*) to=$2 ;; *) to=${1%/*}/$2 ;; esac
[ "$4" = stays ] || rm -f -- "$3"
# Nobody else's folder goes with it.
grep -qsxF -e "$to" /run/rappel/turned || exit 0
if [ -z "$(edited_files "$to" 2>/dev/null)" ]; then rm -rf -- "$to"; else echo "rappel-undo kept $to"; fi
