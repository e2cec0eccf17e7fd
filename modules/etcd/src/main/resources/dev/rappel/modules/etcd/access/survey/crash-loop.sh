# shellcheck shell=sh
# Prints "crashing" and the journal if systemd keeps restarting unit $1. Only the journal needs privileges.
# NRestarts counts the automatic restarts since the last manual start; systemd before 235 lacks it.
# include: /dev/rappel/modules/etcd/access/probe/log-files.sh
active='' sub='' restarts=1 began=0
while IFS='=' read -r key value; do
  case $key in
  ActiveState) active=$value ;;
  SubState) sub=$value ;;
  NRestarts) restarts=$value ;;
  ExecMainStartTimestampMonotonic) began=$value ;;
  esac
done <<X
$(systemctl show -p ActiveState,SubState,NRestarts,ExecMainStartTimestampMonotonic -- "$1" 2>/dev/null)
X
case $sub in auto-restart*) restarts=$((restarts + 1)) ;; esac
[ "$restarts" -ge 2 ] || exit 0
case $active in
activating) ;;
active | deactivating) # A process that has lasted for 30 seconds has recovered.
  read -r up _ </proc/uptime
  [ $((${up%.*} - began / 1000000)) -lt 30 ] || exit 0
  ;;
*) exit 0 ;;
esac
echo crashing
journalctl -q -o cat --no-pager -n 400 -u "$1" 2>/dev/null
tail_log_files "$1" || :
