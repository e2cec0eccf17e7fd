# shellcheck shell=sh disable=SC2154 # supervisors.sh sets nested_systems
# Prints "stopped" if one of the components is stopped and nothing is about to start it. Arguments: BINARY SUPERVISOR ...
need grep sed sort tr id
while [ $# -ge 2 ]; do
  if [ -z "$(processes "$1")" ]; then
    case $2 in
    other | "$nested_systems") ;;
    # Without privileges the manifest may be invisible.
    pod) [ -n "$(manifest_of "$1")" ] || [ "$(id -u)" != 0 ] || echo stopped ;;
    *)
      need systemctl
      case $(systemctl show -p ActiveState,Job -- "$2" | sort | tr '\n' ' ') in
      *Job=[1-9]*) ;;
      ActiveState=inactive* | ActiveState=failed*) echo stopped ;;
      esac
      ;;
    esac
  fi
  shift 2
done
