# shellcheck shell=sh
# Prints each file system that is configured at or above one of the directories $@, and is not mounted:
# "fstab MOUNT_POINT" or "unit NAME"
need readlink findmnt mountpoint systemctl systemd-escape
listed=
if [ -e /etc/fstab ]; then listed=$(findmnt --fstab -n -l -o TARGET) || [ $? = 1 ] || exit; fi

describe() {
  while IFS= read -r target; do
    [ "${target%/}" != "$1" ] || { printf 'fstab %s\n' "$1" && return; }
  done <<X
$listed
X
  unit=$(systemd-escape --path --suffix=mount -- "$1") || exit
  properties=$(systemctl show -p LoadState -p FragmentPath -- "$unit") || exit
  case $properties in
  *LoadState=masked*) ;;
  *FragmentPath=/run/systemd/generator/*) ;; # left over from an entry of fstab, until the next reload
  *FragmentPath=/*) printf 'unit %s\n' "$unit" ;;
  esac
}

for directory; do
  point=$(readlink -m -- "$directory") || exit
  while [ "${point:-/}" != / ]; do
    mountpoint -q -- "$point" 2>/dev/null
    case $? in 0) ;; 1 | 32) describe "$point" ;; *) exit 1 ;; esac
    point=${point%/*}
  done
done
