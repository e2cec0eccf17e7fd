# shellcheck shell=sh
# Brings the unit $1 into its state before the run. $2 is stop, restart or reload. If $3 is an InvocationID, a unit that
# has been restarted since is left alone.
systemctl daemon-reload || exit
if [ "$2" = stop ]; then
  [ "$(systemctl show -p ActiveState -- "$1")" = ActiveState=inactive ] || systemctl stop -- "$1" || exit
  systemctl reset-failed -- "$1" 2>/dev/null
  exit 0
fi
if [ -n "$3" ] && systemctl is-active -q -- "$1"; then
  [ "$(systemctl show -p InvocationID -- "$1")" = "InvocationID=$3" ] || exit 0
fi
systemctl reset-failed -- "$1" 2>/dev/null
# systemd does not start a socket whose service is running.
services=
case $1 in *.socket)
  for service in $(systemctl show -p Triggers -- "$1" | cut -d = -f 2); do
    ! systemctl is-active -q -- "$service" || services="$services $service"
  done
  ;;
esac
[ -n "$services" ] || exec systemctl "$2" -- "$1"
# shellcheck disable=SC2086 # names of units
systemctl stop -- "$1" $services && systemctl start -- "$1" && systemctl start -- $services
