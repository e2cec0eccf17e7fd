# shellcheck shell=sh
# Prints the etcd flags of this host's Kubernetes API server as NAME=VALUE, and "started=SECONDS" if it is running.
need grep head tr sed date
server=$(processes kube-apiserver | head -n 1)
if [ -n "$server" ]; then
  flags_of "${server% *}" | grep '^etcd-'
  echo "started=$(start_of "${server% *}")"
else
  sed -n 's/^ *- --\(etcd-.*=\)/\1/p' /etc/kubernetes/manifests/kube-apiserver.yaml 2>/dev/null
fi
exit 0
