# shellcheck shell=sh
# Finds the manifests of static pods. processes.sh and the kubelet's directories.sh are loaded before it.

# Prints the static pod manifest that runs binary $1, or is named after it: the file may be unreadable or broken.
manifest_of() (
  set +f
  manifest_directories | while IFS= read -r directory; do
    for file in "$directory"/*; do
      [ -e "$file" ] || continue
      [ "${file##*/}" = "$1.yaml" ] || grep -qsE "^ *- +[\"']?(/[^ \"']*/)?$1[\"']?[[:space:]]*\$" "$file" || continue
      echo "$file"
      exit
    done
  done
)

# Whether the host may have static pods. Does not fork.
has_kubelet() { [ -d /var/lib/kubelet ] || [ -d /etc/kubernetes ] || [ -d /var/lib/rancher ]; }

kubelet_runs() { [ -n "$(processes kubelet)$(processes k3s-server)" ] || systemctl is-active kubelet >/dev/null 2>&1; }

# Prints when path $1 was last written, moved or removed, in whole seconds since the epoch.
changed_at() { stat -L -c %Z -- "$1" 2>/dev/null || stat -L -c %Z -- "${1%/*}/" 2>/dev/null || date +%s; }

# Prints the unit that rewrites the manifests of the control plane whenever it starts, if there is one.
pod_owner() { [ ! -d /var/lib/rancher/rke2/server ] || echo rke2-server.service; }
