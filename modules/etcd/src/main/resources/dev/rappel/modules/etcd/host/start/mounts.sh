# shellcheck shell=sh
# Checks that directories $1… hold the same files after a reboot. Prints the first problem of each, as three lines: KIND,
# the mount point and the directory:
#   memory    the directory is on tmpfs or ramfs
#   manual    nothing mounts its file system at boot
#   source    /etc/fstab mounts something else there
#   hidden    /etc/fstab mounts a file system over it that is not mounted now
#   unit      a mount unit does
need readlink stat findmnt
report() {
  printf '%s\n' "$1" "$2" "$dir"
  exit 0
}
# These set value. They run outside of command substitutions, so that a program that fails ends the check.
fstab() {
  [ -e /etc/fstab ] || return 1
  value=$(findmnt --fstab -n -f -o "$1" --mountpoint "$2") || { [ $? = 1 ] || exit; return 1; }
}
# Of several mounts on one point, the last is visible.
topmost() {
  value=$(findmnt -n "$@") || exit
  value=${value##*'
'}
}
# Succeeds if one of the properties $1 of unit $2 has a value.
property() {
  value=$(systemctl show -p "$1" -- "$2") || exit
  while IFS='=' read -r _ value; do [ -z "$value" ] || return 0; done <<X
$value
X
  return 1
}
set_unit() { unit=$(systemd-escape --path --suffix="$1" -- "$2") || exit; }

# Whether fstab has mount point $1, and it is mounted at boot or on demand.
in_fstab() {
  fstab OPTIONS "$1" || return 1
  case ,$value, in
  *,x-systemd.automount,*) ;;
  *,noauto,*) set_unit mount "$1" && property WantedBy,RequiredBy "$unit" ;;
  esac
}

# Whether a mount unit that survives a reboot is pulled in for mount point $1.
has_unit() {
  for suffix in mount automount; do
    set_unit "$suffix" "$1"
    property FragmentPath "$unit"
    case $value in
    /run/systemd/generator*) property SourcePath "$unit"; [ "$value" = /etc/fstab ] || return 0 ;;
    '' | /run/*) ;;
    *) ! property WantedBy,RequiredBy "$unit" || return 0 ;;
    esac
  done
  return 1
}

# Whether the host is a container whose runtime set up mount point $1 before it booted.
by_runtime() {
  yes_or_no systemd-detect-virt -q -c || return 1
  set_unit mount "$1"
  property ActiveEnterTimestampMonotonic "$unit"
  mounted=$value
  property ActiveEnterTimestampMonotonic sysinit.target
  [ "${mounted:-0}" -le "${value:-0}" ]
}

# Checks path $1, and the source of the bind mount that it is on.
check() {
  [ -e "$1" ] || return 0
  path=$(readlink -e -- "$1") && type=$(stat -f -c %T -- "$path") || exit
  case $type in tmpfs | ramfs) report memory "$path" ;; esac
  topmost -o TARGET --target "$path"
  point=$value
  while [ -n "$path" ] && [ "$path" != "$point" ]; do
    if in_fstab "$path"; then report hidden "$path"; fi
    if has_unit "$path"; then report unit "$path"; fi
    path=${path%/*}
  done
  [ "$point" != / ] || return 0
  topmost -o FSTYPE --mountpoint "$point"
  type=$value
  if ! in_fstab "$point"; then
    # ZFS mounts its datasets itself.
    [ "$type" = zfs ] || has_unit "$point" || by_runtime "$point" || report manual "$point"
    return 0
  fi
  fstab SOURCE "$point" || exit
  source=$value
  if [ -d "$source" ]; then
    [ "$(stat -L -c %d:%i -- "$source")" = "$(stat -L -c %d:%i -- "$point")" ] || report source "$point"
    [ "$(readlink -e -- "$source")" = "$point" ] || check "$source"
  elif [ "$type" != btrfs ]; then # it may span several devices
    topmost -v -o SOURCE --mountpoint "$point"
    device=$value
    case $source in *=*) source=$(findfs "$source") || [ $? = 1 ] || exit ;; esac
    [ ! -b "$device" ] || [ "$(stat -L -c %t:%T -- "$device")" = "$(stat -L -c %t:%T -- "$source" 2>/dev/null)" ] ||
      report source "$point"
  fi
}

for dir; do (check "$dir") || exit; done
