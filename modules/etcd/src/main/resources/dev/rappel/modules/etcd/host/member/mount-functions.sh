# shellcheck shell=sh
# Functions that read /etc/fstab and the mount units.
# These set value. They run outside of command substitutions, so that a program that fails ends the check.
fstab() {
  [ -e /etc/fstab ] || return 1
  value=$(findmnt --fstab -n -f -o "$1" --mountpoint "$2") || { [ $? = 1 ] || exit; return 1; }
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

# Whether a mount unit that survives a reboot is pulled in for mount point $1. Sets unit.
has_unit() {
  for suffix in mount automount; do
    set_unit "$suffix" "$1"
    property LoadState "$unit"
    [ "$value" != masked ] || continue
    property FragmentPath "$unit"
    case $value in
    /run/systemd/generator*) property SourcePath "$unit"; [ "$value" = /etc/fstab ] || return 0 ;;
    '' | /run/*) ;;
    *) ! property WantedBy,RequiredBy "$unit" || return 0 ;;
    esac
  done
  return 1
}
