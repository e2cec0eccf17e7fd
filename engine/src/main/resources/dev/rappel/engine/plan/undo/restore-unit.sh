# shellcheck shell=sh
# Brings the unit $1 into its state before the run. $2 is stop, restart or reload.
systemctl daemon-reload || exit
if [ "$2" = stop ]; then
  [ "$(systemctl show -p ActiveState -- "$1")" = ActiveState=inactive ] || systemctl stop -- "$1" || exit
  systemctl reset-failed -- "$1" 2>/dev/null
  exit 0
fi
systemctl reset-failed -- "$1" 2>/dev/null
systemctl "$2" -- "$1"
