# shellcheck shell=sh
# Injects, undoes and lists the faults of a member that etcd.service runs directly.
# $1 the etcd binary, $2 the action, $3 a signal
set -eu
etcd=$1
case $2 in
break)
  [ ! -e "$etcd.rappel-original" ] || exit 0
  cat >"$etcd.part" <<SCRIPT
#!/bin/sh
echo "$etcd: /lib/x86_64-linux-gnu/libc.so.6: version \\\`GLIBC_2.99' not found (required by $etcd)" >&2
exit 127
SCRIPT
  chmod 0755 "$etcd.part"
  # A hard link keeps the running process's executable, and the rename leaves no moment without a binary.
  ln "$etcd" "$etcd.rappel-original"
  mv "$etcd.part" "$etcd"
  ;;
restore) [ ! -e "$etcd.rappel-original" ] || mv "$etcd.rappel-original" "$etcd" ;;
signal) systemctl kill --signal="$3" etcd ;;
list)
  [ ! -e "$etcd.rappel-original" ] || echo broken-binary
  pid=$(systemctl show --value --property=MainPID etcd)
  if [ "$pid" != 0 ] && grep -q '^State:[[:space:]]*T' "/proc/$pid/status"; then
    echo freeze-etcd
  fi
  ;;
esac
