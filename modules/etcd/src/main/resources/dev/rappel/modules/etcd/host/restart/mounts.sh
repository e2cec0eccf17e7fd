# shellcheck shell=sh
# Checks that directories $1… hold the same files after a reboot. Prints the first problem of each, as three lines: KIND,
# the mount point and the directory:
#   memory    the directory is on tmpfs or ramfs
#   manual    nothing mounts its file system at boot
#   source    /etc/fstab mounts something else there
#   hidden    /etc/fstab mounts a file system over it that is not mounted now
report() {
  printf '%s\n' "$1" "$2" "$dir"
  exit 0
}
fstab() { findmnt --fstab -n -f -o "$1" --mountpoint "$2" 2>/dev/null; }
property() { systemctl show -p "$1" -- "$2" 2>/dev/null | sed -n 's/^[^=]*=\(..*\)/\1/p'; }
unit_of() { systemd-escape --path --suffix="$1" -- "$2"; }

# Whether fstab has mount point $1, and it is mounted at boot or on demand.
in_fstab() {
  options=$(fstab OPTIONS "$1") || return 1
  case ,$options, in
  *,x-systemd.automount,*) ;;
  *,noauto,*) [ -n "$(property WantedBy,RequiredBy "$(unit_of mount "$1")")" ] ;;
  esac
}

# Whether a mount unit that survives a reboot is pulled in for mount point $1.
has_unit() {
  for suffix in mount automount; do
    unit=$(unit_of "$suffix" "$1")
    case $(property FragmentPath "$unit") in
    /run/systemd/generator*) [ "$(property SourcePath "$unit")" = /etc/fstab ] || return 0 ;;
    '' | /run/*) ;;
    *) [ -z "$(property WantedBy,RequiredBy "$unit")" ] || return 0 ;;
    esac
  done
  return 1
}

# Whether the host is a container whose runtime set up mount point $1 before it booted.
by_runtime() {
  systemd-detect-virt -q -c || return 1
  mounted=$(property ActiveEnterTimestampMonotonic "$(unit_of mount "$1")")
  booted=$(property ActiveEnterTimestampMonotonic sysinit.target)
  [ "${mounted:-0}" -le "${booted:-0}" ]
}

# Checks path $1, and the source of the bind mount that it is on.
check() {
  path=$(readlink -e -- "$1") || return 0
  case $(stat -f -c %T -- "$path") in tmpfs | ramfs) report memory "$path" ;; esac
  point=$(findmnt -n -o TARGET --target "$path" 2>/dev/null | tail -n 1)
  [ -n "$point" ] || return 0
  while [ -n "$path" ] && [ "$path" != "$point" ]; do
    if in_fstab "$path"; then report hidden "$path"; fi
    path=${path%/*}
  done
  [ "$point" != / ] || return 0
  type=$(findmnt -n -o FSTYPE --mountpoint "$point" | tail -n 1)
  if ! in_fstab "$point"; then
    # ZFS mounts its datasets itself.
    [ "$type" = zfs ] || has_unit "$point" || by_runtime "$point" || report manual "$point"
    return 0
  fi
  source=$(fstab SOURCE "$point")
  if [ -d "$source" ]; then
    [ "$(stat -L -c %d:%i -- "$source")" = "$(stat -L -c %d:%i -- "$point")" ] || report source "$point"
    [ "$(readlink -e -- "$source")" = "$point" ] || check "$source"
  elif [ "$type" != btrfs ]; then # it may span several devices
    device=$(findmnt -n -v -o SOURCE --mountpoint "$point" | tail -n 1)
    case $source in *=*) source=$(findfs "$source" 2>/dev/null) || [ $? = 1 ] || return 0 ;; esac
    [ ! -b "$device" ] || [ "$(stat -L -c %t:%T -- "$device")" = "$(stat -L -c %t:%T -- "$source" 2>/dev/null)" ] ||
      report source "$point"
  fi
}

for dir; do (check "$dir"); done
