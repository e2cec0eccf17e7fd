# shellcheck shell=sh disable=SC2154 # the variables are those of pods.sh and find_pod
# Has the kubelet start the member with its draft manifest, or restart it if there is none, and waits until it serves.
# The manifest is replaced by one rename, so the host is never without one.
# $1 the manifest's name, $2 the seconds to wait, $3 the text of bridge.sh
# include: durable.sh
# include: attributes.sh
# include: ./close-clients.sh
bridge_unit=rappel-etcd-bridge note=

# Prints a flag of the running member. $1 its name
flag() { tr '\0' '\n' 2>/dev/null < "/proc/$pid/cmdline" | sed -n "s/^--*$1=//p" | tail -n 1; }

# Runs the image's etcdctl with the member's own certificate. $1 the endpoint
etcdctl_at() {
  url=$1
  shift
  case $url in
  https:*) set -- --cacert="$(flag trusted-ca-file)" --cert="$(flag cert-file)" --key="$(flag key-file)" "$@" ;;
  esac
  ETCDCTL_API=3 "/proc/$pid/root${exe%/*}/etcdctl" --endpoints="$url" --command-timeout=3s "$@" 2>/dev/null
}

member_etcdctl() { etcdctl_at "$(flag listen-client-urls | cut -d , -f 1)" "$@"; }

# "endpoint health" fails under any alarm, a read fails with authentication, and a learner refuses both.
serves() {
  member_etcdctl get health || member_etcdctl endpoint health ||
    member_etcdctl endpoint status -w fields | grep '^"IsLearner" : true'
} > /dev/null

# Prints the address of URL $1 for systemd-socket-proxyd, which takes an IPv6 address without brackets.
proxy_target() { printf %s "${1#*://}" | tr -d '[]'; }

# Succeeds if a read through the proxy reaches the member at the URL $1. SELinux can forbid the proxy to connect.
can_forward() {
  for port in 23790 23791 23792 23793; do grep -qs ":$(printf %04X "$port") " /proc/net/tcp /proc/net/tcp6 || break; done
  # shellcheck disable=SC2016 # started by a shell like the bridge, so that it runs in the same SELinux domain
  systemd-run -q --collect --unit=$bridge_unit -p RuntimeMaxSec=20 -p KillSignal=SIGKILL \
    /bin/sh -c 'exec "$0" "$@"' systemd-socket-activate -l "${loopback%:*}:$port" "$proxy" "$(proxy_target "$1")" || return
  sleep 0.1
  through=${1%%://*}://${loopback%:*}:$port
  etcdctl_at "$through" get health || etcdctl_at "$through" get health
  forwarded=$?
  systemctl stop $bridge_unit 2>/dev/null
  return "$forwarded"
} > /dev/null

# Starts bridge.sh if an API server uses the running member's loopback port. Without it the restart is only slower,
# and note says why.
# $1 its text, $2 its timeout
start_bridge() {
  [ -n "$pid" ] && grep -qsx kube-apiserver /proc/[0-9]*/comm || return 0
  loopback=$(flag listen-client-urls | tr , '\n' | sed -n 's,^https\?://\(127\.[0-9.]*:[0-9]*\|\[::1\]:[0-9]*\)$,\1,p' | head -n 1)
  case $(flag advertise-client-urls) in *"//$loopback"*) return 0 ;; esac
  pods=$(sed -n "s,^[^ ]* [^ ]* [^ ]* \(/[^ ]*\)/$uid/etc-hosts .*,\1,p" "/proc/$pid/mountinfo")
  [ -d "$pods/$uid" ] || pods=/var/lib/kubelet/pods
  for proxy in /usr/lib/systemd/systemd-socket-proxyd /lib/systemd/systemd-socket-proxyd ''; do [ ! -x "$proxy" ] || break; done
  [ -d "$pods/$uid" ] || return 0
  if [ -z "$proxy" ]; then
    note="the API server had no etcd endpoint during the restart, because systemd-socket-proxyd is not installed"
    return 0
  fi
  own_urls=$(flag advertise-client-urls)
  # The first client URL of each voter. The columns are: ID, status, name, peer URLs, client URLs, is learner.
  for other in $(member_etcdctl member list | sed '/, true$/d; s/, /\t/g' | cut -s -f 5 | cut -d , -f 1); do
    case $own_urls, in *"$other",*) continue ;; esac
    etcdctl_at "$other" get health > /dev/null || continue
    stop_bridge
    printf '%s\n' "$1" > /run/$bridge_unit.sh
    if ! can_forward "$other"; then
      note="the API server had no etcd endpoint during the restart, because systemd-socket-proxyd could not reach $other"
      [ ! -e /sys/fs/selinux/enforce ] || note="$note (SELinux may forbid it)"
      return 0
    fi
    systemd-run -q --collect --unit=$bridge_unit -p RuntimeMaxSec="$2" -p KillSignal=SIGKILL \
      /bin/sh /run/$bridge_unit.sh "$loopback" "$(proxy_target "$other")" "$pods" "$proxy"
    return 0
  done
}

stop_bridge() {
  [ ! -e /run/$bridge_unit.sh ] || systemctl stop $bridge_unit 2>/dev/null
  rm -f /run/$bridge_unit.sh
}

# Writes the draft next to the manifest, under a name with a dot, which the kubelet ignores. Sets new.
copy_draft() {
  new=${manifest%/*}/.${manifest##*/}.rappel-new
  cp -- "$draft" "$new" && take_attributes "$manifest" "$new" || exit
}

# Records the image that is replaced, for a rollback.
keep_image() {
  old_image=$(image_of "$manifest")
  grep -qsxF -e "$old_image" "$drafts/images" || echo "$old_image" >> "$drafts/images"
  old_version=$(version_of "$old_image")
  [ -n "$old_version" ] || [ -z "$pid" ] || old_version=$("/proc/$pid/exe" --version | sed -n 's/^etcd Version: //p')
  [ -z "$old_version" ] || record_version "$old_image" "$old_version"
  flush "$drafts/images" "$image_versions" || exit
}

find_manifest
[ "${manifest##*/}" = "$1" ] || fail "$1 no longer exists"
systemctl -q is-active kubelet || fail "kubelet is not running, so it would not start the member"
locate_logs "$manifest"
find_pod
old_logs=$(pod_logs) old_pid=$pid
trap stop_bridge EXIT
if draft_of "$manifest"; then
  # The kubelet would stop the member before it noticed.
  has_image "$(image_of "$draft")" || fail "the image $(image_of "$draft") is not on this host"
  keep_image
  copy_draft
  start_bridge "$3" "$2"
  [ -z "$old_pid" ] || close_clients_after_stop
  replacement "$new" > "$replaced"
  replace_files "$new" "$manifest" && rm -f -- "$draft" "$draft.of" || exit
elif [ -n "$old_pid" ]; then
  start_bridge "$3" "$2"
  close_clients_after_stop
  kill "$old_pid" && replacement "$manifest" > "$replaced"
fi
if [ -n "$parked" ]; then
  replace_files "$manifest" "$folder/$1" || exit
fi
rm -f -- "$stopping" "$boot_link" "$boot_unit" "$parking/$1"
rmdir -- "$parking" 2>/dev/null
flush "$drafts" "$boot_link" "$parking"

end=$(($(now) + $2)) why=
while [ -z "$why" ]; do
  sleep 0.2
  # Listed before the process: a log without a process then belongs to a container that has exited.
  new_logs=$(pod_logs | while read -r log; do
    case $old_logs in *"$log"*) ;; *) [ ! -s "$log" ] || echo "$log" ;; esac
  done)
  find_pod
  if [ -n "$pid" ] && [ "$pid" != "$old_pid" ] && serves; then
    rm -f -- "$replaced"
    [ -z "$note" ] || echo "note $note"
    exit 0
  fi
  # One failed start is tolerated: the bridge may have released the port too late.
  if [ -z "$pid" ] && [ "$(echo "$new_logs" | wc -l)" -gt 1 ]; then
    why="it exited right after starting"
  elif [ -z "$pid$new_logs" ] && [ "$(now)" -ge "$end" ]; then
    why="the kubelet did not start it in time; see journalctl -u kubelet"
  elif [ "$(now)" -ge "$end" ]; then
    why="it did not become ready in time; it may lack a quorum, or need a longer etcd_start_deadline to load its data and catch up"
  fi
done
rm -f -- "$replaced"
echo "why $why"
if [ -n "$new_logs" ]; then
  print_log "$(echo "$new_logs" | head -n 1)"
else
  journalctl -q -o cat --no-pager -n 200 -u kubelet 2>/dev/null | grep etcd | tail -n 20
fi
exit 3
