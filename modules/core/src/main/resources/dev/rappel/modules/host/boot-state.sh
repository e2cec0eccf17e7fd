# shellcheck disable=SC2086 # lists are split into words
# The boot of a host, and its units
read -r boot < /proc/sys/kernel/random/boot_id && read -r one < /proc/1/stat || exit
needed=$1
set -f; set -- ${one##*) }; set +f
echo "boot=$boot/${20}"
echo "me=$(id -u)"
echo "system=$(systemctl is-system-running 2>/dev/null)"
if [ "$needed" = true ]; then
  for f in /run/reboot-required /run/reboot-needed; do
    [ ! -e "$f" ] || echo "needs=$f exists"
  done
  echo "kernel=$(uname -r)"
  for f in /boot/vmlinuz-[0-9]* /boot/Image-[0-9]*; do
    [ ! -e "$f" ] || echo "installed=${f#*-}"
  done
  ! command -v dnf > /dev/null || case $(dnf -q needs-restarting -r 2>/dev/null) in
  *"Reboot is required"*) echo "needs=dnf needs-restarting reports it" ;;
  esac
fi
echo units
systemctl show -p Id,ActiveState,SubState,UnitFileState,WantedBy,RequiredBy,TriggeredBy \
  -- '*.service' '*.mount'
