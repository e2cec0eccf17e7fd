# Fails with its last words when a unit that was started does not run any more. $1 unit
# include: /dev/rappel/modules/etcd/access/probe/log-files.sh
u=$1

s=$(systemctl show "$u" -p ActiveState -p NRestarts)
case $s in
  *NRestarts=[1-9]*) ;;
  *ActiveState=active*) exit 0 ;;
esac
timeout 10 journalctl --sync 2>/dev/null
log=$(journalctl -q -o cat --no-pager -n 200 -u "$u" 2>/dev/null; tail_log_files "$u")
# What requires it is stopped with it, and is to run again with the next start.
add_dependents "requires/$u" "$(cat "/run/rappel/requires/$u.done" 2>/dev/null)"
rm -f "/run/rappel/requires/$u.done"
systemctl --no-block stop "$u"
printf 'why %s\n' "it exited right after starting"
printf '%s\n' "$log"
exit 3
