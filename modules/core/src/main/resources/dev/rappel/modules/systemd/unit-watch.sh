# shellcheck disable=SC2154 # variables are shared with the scripts that this one is joined to
# shellcheck disable=SC1007 # `name=` clears a variable
poll() {
  said=$(systemctl show -p ActiveState,SubState,Result,ExecMainCode,ExecMainStatus \
    -p InvocationID,Job,NRestarts,MainPID \
    -p TimeoutStopUSec,TimeoutStartUSec,TimeoutUSec -- "$u")
  s= sub= job= life=
  IFS=$nl; set -f
  for l in $said; do
    case $l in
    ActiveState=*) s=${l#*=} life=$life$l ;;
    SubState=*) sub=${l#*=} ;;
    Job=*) job=${l#*=} ;;
    NRestarts=* | MainPID=* | InvocationID=*) life=$life$l ;;
    esac
  done
}
# The units at which systemd is, where this one waits for its turn.
queue() {
  case $s in activating | deactivating) return ;; esac
  systemctl list-jobs --no-legend --no-pager | while IFS=' ' read -r _ n _ how; do
    [ "$how" != running ] || [ "$n" = "$u" ] || printf ' %s' "$n"
  done | sed 's/^/busy=/'
  echo
}
# Hundredths of a second.
clock() { IFS=' ' read -r t _ < /proc/uptime && t=${t%.*}${t#*.} || t=100; }
i=0
while :; do
  poll
  if [ "${job:-0}" = 0 ]; then
    case $s in active|inactive|failed) break ;; esac
    [ "$sub" != auto-restart ] || break
  fi
  i=$((i + 1)); [ $i -lt 15 ] || { echo end=later; queue; break; }
  if [ $i -lt 7 ]; then sleep 0.02; else sleep 0.09; fi
done
if [ "$2" = active ] && [ "$s" = active ] && [ $i -lt 15 ]; then
  clock; began=$t before=$life
  load && recall && stamps && print || exit
  clock; left=$((25 - (t - began)))
  [ $left -ge 10 ] || left=0$left
  case $left in 0-*) ;; *) sleep "0.$left" ;; esac
  poll
  if [ "$life" = "$before" ]; then keep || exit; else echo end=died; fi
  if [ -f "$failed" ]; then
    echo "failed=$(failed_dependents | grep -vxF -f "$failed" | cut -d ' ' -f 1 | paste -s -d ' ')"
  fi
fi
printf '%s\n' "$said"
