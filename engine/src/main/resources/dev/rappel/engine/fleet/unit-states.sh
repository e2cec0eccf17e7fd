# Prints a line for each of the given units: its condition, and how often systemd has restarted it.
# An inactive unit is idle if it is not meant to run all the time, and otherwise stopped.
for unit; do
  properties=" $(systemctl show -p LoadState -p ActiveState -p SubState -p Type -p TriggeredBy -p NRestarts -- "$unit" | tr '\n' ' ')"
  case $properties in
  *' ActiveState=active '* | *' ActiveState=reloading '*) condition=running ;;
  *' ActiveState=inactive '*)
    case $properties in
    *' LoadState=not-found '* | *' LoadState=masked '* | *' Type=oneshot '* | *' TriggeredBy='[!\ ]*) condition=idle ;;
    *) condition=stopped ;;
    esac
    ;;
  *' ActiveState=failed '* | *' SubState=auto-restart'*) condition=failed ;;
  *) condition=unknown ;;
  esac
  restarts=${properties##* NRestarts=}
  echo "$condition ${restarts%% *}"
done 2>/dev/null
