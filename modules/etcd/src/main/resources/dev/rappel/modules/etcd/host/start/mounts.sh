# shellcheck shell=sh disable=SC2154 # mount-functions.sh sets unit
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
# Of several mounts on one point, the last is visible. Sets value.
topmost() {
  value=$(findmnt -n "$@") || exit
  value=${value##*'
'}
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
