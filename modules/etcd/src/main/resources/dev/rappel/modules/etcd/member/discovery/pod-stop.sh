# shellcheck shell=sh disable=SC2154 # the variables are those of pods.sh and find_pod
# Stops a static pod by parking its manifest, and waits until the kubelet can no longer start it.
# $1 the manifest's name, $2 the seconds to wait, $3 "stop" to start it again at the next boot or "disable" not to,
# $4 the data directory, if known
# include: durable.sh
# include: ./close-clients.sh
name=$1 timeout=$2 action=$3 data=$4
# How long the kubelet may take to react before this script takes over.
kubelet_delay=5
# A member without data stays stopped at boot, because it might bootstrap a new cluster.
install_boot_unit() {
  case $parking/$name$data in *[!A-Za-z0-9_./-]*) fail "cannot use $folder/$name and $data in a systemd unit" ;; esac
  mkdir -p "${boot_link%/*}" && cat > "$boot_unit" <<X && chmod 644 "$boot_unit" && ln -sfn "$boot_unit" "$boot_link" || exit
[Unit]
Description=Return the etcd manifest that Rappel has parked
Before=kubelet.service
RequiresMountsFor=$folder $data
${data:+ConditionPathExists=$data/member}

[Service]
Type=oneshot
ExecStart=-/bin/mv -n -T $parking/$name $folder/$name
ExecStart=/bin/rm -f $boot_link $boot_unit
ExecStart=-/bin/rmdir $parking
X
  if command -v restorecon > /dev/null; then restorecon -- "$boot_unit"; fi
  flush "$boot_unit" "$boot_link" || exit
}
await_exit() {
  start=$(now) signalled=
  while find_pod; [ -n "$pid" ]; do
    [ "$(now)" -lt "$end" ] || fail "etcd did not stop within ${timeout}s"
    # A kubelet that has not reached an API server since it started does not stop pods.
    if [ "$signalled" != "$pid" ] && [ "$(now)" -ge $((start + kubelet_delay)) ]; then
      kill "$pid" 2>/dev/null
      signalled=$pid
    fi
    sleep 0.2
  done
}
# Succeeds once the kubelet has removed the sandbox of the pod with UID $1, which proves that it has dropped the pod.
await_sandbox() {
  start=$(now)
  while grep -qs "pod$1" /proc/[0-9]*/cgroup; do
    [ "$(now)" -lt $((start + kubelet_delay)) ] || return 1
    sleep 0.2
  done
}

find_manifest
[ "${manifest##*/}" = "$name" ] || fail "$name no longer exists"
if [ "$action" = disable ]; then
  rm -f -- "$boot_link" "$boot_unit" || exit
  flush "$boot_link"
elif [ -z "$parked" ]; then
  install_boot_unit
fi
if [ -n "$parked" ] && [ -z "$pid" ] && [ ! -e "$stopping" ]; then exit 0; fi
pod=$uid end=$(($(now) + timeout))
: > "$stopping" || exit
[ -z "$pid" ] || close_clients_after_stop
if [ -z "$parked" ]; then
  mkdir -p -- "$parking" && replace_files "$manifest" "$parking/$name" || exit
fi
await_exit
if [ -z "$pod" ] || ! await_sandbox "$pod"; then
  # A restarted kubelet has no start of this pod pending, and no back-off for it. Other pods keep running.
  systemctl try-restart kubelet || exit
  await_exit
fi
rm -f -- "$stopping"
