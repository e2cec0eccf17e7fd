# shellcheck shell=sh
# Prints "groups NAME…" with the groups of the user etcd, if it and the group etcd exist.
# Otherwise prints "missing PROGRAM" for each program that the host lacks to create them.
need id getent
if getent passwd etcd >/dev/null && getent group etcd >/dev/null; then
  groups=$(id -Gn etcd) || exit
  echo "groups $groups"
else
  [ $? = 2 ] || exit 1
  for program in useradd groupadd; do command -v $program >/dev/null || echo "missing $program"; done
fi
