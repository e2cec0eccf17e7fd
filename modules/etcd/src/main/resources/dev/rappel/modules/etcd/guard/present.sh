# shellcheck shell=sh
# Lists the etcd members, if the host may have one, running or not
# $1: the configured unit. This precedes members.sh on every changed host, so it does not fork.
may_have_member() {
  for directory in /etc /run /usr/lib /lib /usr/local/lib; do
    if [ -e "$directory/systemd/system/$1.service" ] || [ -e "$directory/systemd/system/${1%%@*}@.service" ]; then return 0; fi
  done
  [ ! -e /etc/kubernetes/manifests/etcd.yaml ] || return 0
  for process in /proc/[0-9]*; do
    read -r name < "$process/comm" || continue
    case $name in etcd*) return 0 ;; esac
  done 2>/dev/null
  return 1
}
may_have_member "${1%.service}" || exit 0
