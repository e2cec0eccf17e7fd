# shellcheck shell=sh
# Removes the leftover $1, and the directories that existed only for it.
rm -rf -- "$1" || exit
case $1 in
/run/systemd/system/*)
  rmdir -- "${1%/*}" 2>/dev/null
  systemctl daemon-reload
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
