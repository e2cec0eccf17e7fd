# shellcheck shell=sh disable=SC3013
# Prints the PID, the control group and the name of each process of the user $1, separated by tabs.
uid=$(id -u -- "$1" 2>/dev/null) || exit 0
grep -ls "^Uid:.*[[:space:]]${uid}[[:space:]]" /proc/[0-9]*/status | while IFS=/ read -r _ _ pid _; do
  # userdel ignores a container's process that has the same UID. A zombie has no root directory.
  [ "/proc/$pid/root" -ef / ] || continue
  # systemd uses one of these two hierarchies.
  group=$(sed -n 's/^0:://p; s/^[0-9]*:name=systemd://p' "/proc/$pid/cgroup" | grep -m 1 '/.')
  name=$(cat "/proc/$pid/comm") && printf '%s\t%s\t%s\n' "$pid" "$group" "$name"
done 2>/dev/null
exit 0
