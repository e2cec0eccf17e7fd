# shellcheck shell=sh
# Finds the manifests of static pods. processes.sh is loaded before it.

# Prints the directories that a kubelet on this host may read manifests from: those that it is configured with, and
# the defaults of kubeadm, RKE2 and k3s.
manifest_directories() {
  kubelet_flags=$(processes kubelet | while read -r kubelet _; do flags_of "$kubelet"; done)
  {
    printf '%s\n' "$kubelet_flags" | sed -n 's/^pod-manifest-path=//p'
    { printf '%s\n' "$kubelet_flags" | sed -n 's/^config=//p'; echo /var/lib/kubelet/config.yaml; } |
      while IFS= read -r config; do
        sed -n "s/^[ \"]*staticPodPath\"*: *[\"']*\([^\"' ]*\).*/\1/p" "$config" 2>/dev/null
      done
  } | grep . || echo /etc/kubernetes/manifests
  printf '%s\n' /var/lib/rancher/rke2/agent/pod-manifests /var/lib/rancher/k3s/agent/pod-manifests
}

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
