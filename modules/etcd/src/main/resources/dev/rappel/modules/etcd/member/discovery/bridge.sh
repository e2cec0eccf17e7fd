# shellcheck shell=sh
# Forwards a stopped member's loopback port to another member until the kubelet is about to start it again. For a new
# manifest, the kubelet first replaces the mirror pod through the local API server, and waits 34 s if that has no etcd.
# Runs as a transient unit, so systemd closes the port however this ends.
# $1 the loopback address, $2 the other member's address, $3 the kubelet's pods directory, $4 systemd-socket-proxyd
pods() { echo "$3"/* "$3"/*/containers/etcd/*; }
before=$(pods "$@")
proxy=
trap '[ -z "$proxy" ] || kill -KILL "$proxy"' EXIT
while sleep 0.05; do
  # A static pod's directory is created right after its mirror pod; a termination log, right before each container.
  now=$(pods "$@")
  for path in $now; do
    case " $before " in *" $path "*) continue ;; esac
    case ${path#"$3"/} in *-* | *'*'*) ;; *) exit 0 ;; esac
  done
  before=$now
  # The proxy exits at once while the old member still holds the port.
  if [ -z "$proxy" ] || ! kill -0 "$proxy" 2>/dev/null; then
    systemd-socket-activate -l "$1" "$4" --connections-max=1024 "$2" 2>/dev/null &
    proxy=$!
  fi
done
