# shellcheck shell=sh
# Prints the host's services, one per line:
#   sysv [ +|-|? ] NAME
#   unit NAME LOAD ACTIVE SUB DESCRIPTION
#   file NAME UNIT_FILE_STATE ACTIVE    ACTIVE is only queried for units that are not loaded
has() { command -v "$1" > /dev/null; }
if has chkconfig; then
  if chkconfig --list 2> /dev/null | grep -Eq '0:(on|off)'; then
    echo "SysV services managed by chkconfig are not supported" >&2
    exit 1
  fi
elif has service; then
  service --status-all 2> /dev/null < /dev/null | sed 's/^/sysv /'
fi
if [ ! -d /run/systemd/system ]; then
  has service && exit 0
  echo "systemd is not running" >&2
  exit 1
fi
units=$(systemctl list-units --no-pager --no-legend --plain --full --all --type service) || exit
files=$(systemctl list-unit-files --no-pager --no-legend --full --all --type service) || exit
printf '%s\n' "$units" | sed 's/^/unit /'
newline='
'
printf '%s\n' "$files" | while read -r name state _; do
  active=
  case $newline$units in
  *"$newline$name "*) ;;
  *) active=$(systemctl show --property ActiveState -- "$name" 2> /dev/null < /dev/null) ;;
  esac
  active=${active#ActiveState=}
  printf 'file %s %s %s\n' "$name" "$state" "${active:-unknown}"
done
