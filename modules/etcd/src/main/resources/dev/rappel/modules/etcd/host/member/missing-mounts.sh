# shellcheck shell=sh disable=SC2154 # mount-functions.sh sets unit and value
# Prints each file system that is configured at or above one of the directories $@, and is not mounted:
# "KIND NAME", with a kind of MissingMount.
need readlink findmnt mountpoint systemctl systemd-escape

# Whether mount point $1 has a unit file that somebody could start. Sets unit.
has_unit_file() {
  set_unit mount "$1"
  property LoadState "$unit"
  [ "$value" != masked ] && property FragmentPath "$unit" || return 1
  # A generated unit is left over from an entry of fstab, until the next reload.
  case $value in /run/systemd/generator/*) return 1 ;; esac
}

describe() {
  if fstab TARGET "$1"; then
    if [ -e "$1" ]; then printf 'FSTAB %s\n' "$1"; else printf 'FSTAB_WITHOUT_MOUNT_POINT %s\n' "$1"; fi
  elif has_unit "$1" || has_unit_file "$1"; then
    printf 'UNIT %s\n' "$unit"
  fi
}

for directory; do
  point=$(readlink -m -- "$directory") || exit
  while [ "${point:-/}" != / ]; do
    mountpoint -q -- "$point" 2>/dev/null
    case $? in 0) ;; 1 | 32) describe "$point" ;; *) exit 1 ;; esac
    point=${point%/*}
  done
done
