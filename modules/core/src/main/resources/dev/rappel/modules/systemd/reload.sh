# shellcheck shell=sh
# Reloads a unit and fails unless it is active afterwards.
# $1 unit; $2 "reload", or "rollback", which starts the unit if the reload killed it.
unit=$1
if [ "$2" = rollback ]; then
  systemctl daemon-reload || exit
  if ! systemctl is-active --quiet -- "$unit"; then
    systemctl reset-failed -- "$unit" 2>/dev/null
    exec systemctl restart -- "$unit"
  fi
fi
systemctl reload -- "$unit" || exit
# ExecReload usually only sends a signal, so the process may exit after systemctl has returned.
sleep 0.3
while :; do
  case $(systemctl is-active -- "$unit") in
  active) exit 0 ;;
  inactive | failed) break ;;
  esac
  sleep 0.1
done
journalctl -q --no-pager -o cat -n 10 -u "$unit" >&2
echo "$unit exited during the reload" >&2
exit 1
