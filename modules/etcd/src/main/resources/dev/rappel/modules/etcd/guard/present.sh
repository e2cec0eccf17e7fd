# shellcheck shell=sh
# Succeeds if the host may have an etcd member, running or not. Runs on every changed host, so it does not fork.
# $1: the configured unit, without .service
for directory in /etc /run /usr/lib /lib /usr/local/lib; do
  if [ -e "$directory/systemd/system/$1.service" ] || [ -e "$directory/systemd/system/${1%%@*}@.service" ]; then exit 0; fi
done
[ ! -e /etc/kubernetes/manifests/etcd.yaml ] || exit 0
for process in /proc/[0-9]*; do
  read -r name < "$process/comm" || continue
  case $name in etcd*) exit 0 ;; esac
done 2>/dev/null
exit 1
