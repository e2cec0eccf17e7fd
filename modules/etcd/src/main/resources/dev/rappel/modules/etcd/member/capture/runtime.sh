# shellcheck shell=sh
# Describes how unit $1 runs process $2, and resolves the host names in the remaining arguments:
#   show PROPERTY=VALUE
#   account USER UID GROUP GID
#   memory KIB
#   address NAME ADDRESS
unit=$1 pid=$2
shift 2
systemctl show -p ExecCondition -p ExecStartPre -p ExecStart -p ExecStartPost -p ExecReload -p ExecStop -p ExecStopPost \
  -p EnvironmentFiles -- "$unit" | sed 's/^/show /'
while read -r name value _; do
  case $name in Uid:) uid=$value ;; Gid:) gid=$value ;; VmRSS:) echo "memory $value" ;; esac
done < "/proc/$pid/status" || exit
user=$(getent passwd "$uid" | cut -d : -f 1) group=$(getent group "$gid" | cut -d : -f 1)
echo "account ${user:-$uid} $uid ${group:-$gid} $gid"
for name in "$@"; do
  found=$(resolve_name "$name") || exit
  printf '%s\n' "$found" | while read -r address _; do [ -z "$address" ] || echo "address $name $address"; done
done
