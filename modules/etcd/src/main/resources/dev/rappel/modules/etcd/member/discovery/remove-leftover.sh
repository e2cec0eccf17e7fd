# shellcheck shell=sh
# Removes the leftover $1, and the directories that existed only for it.
# include: ./binaries.sh
if [ -f "$1/.rappel-created" ] && [ "$1" = "${1%.rappel-new}" ]; then
  # A half-deleted version directory would pass for the operator's, and a later version change would switch to it.
  rm -rf -- "$1.rappel-new" && replace_files "$1" "$1.rappel-new" || exit
  set -- "$1.rappel-new"
fi
rm -rf -- "$1" || exit
forget_digest "$1" 2>/dev/null
case $1 in
/run/systemd/system/*)
  rmdir -- "${1%/*}" 2>/dev/null
  systemctl daemon-reload || exit
  ;;
*)
  directory=${1%/*}
  while :; do
    case $directory/ in /var/lib/rappel/backup/* | */.rappel-backup/*) ;; *) break ;; esac
    rmdir -- "$directory" 2>/dev/null || break
    directory=${directory%/*}
  done
  ;;
esac
flush "$1"
