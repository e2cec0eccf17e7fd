# shellcheck shell=sh
# Prints the directories that a kubelet on this host may read manifests from: those that it is configured with, and
# the defaults of kubeadm, RKE2 and k3s.
manifest_directories() {
  kubelet_flags=$(grep -lsx kubelet /proc/[0-9]*/comm | while read -r comm; do
    tr '\0' '\n' 2>/dev/null < "${comm%/comm}/cmdline" | sed -e '/^--config$/N' -e '/^--pod-manifest-path$/N' -e 's/\n/=/'
  done)
  {
    printf '%s\n' "$kubelet_flags" | sed -n 's/^--pod-manifest-path=//p'
    { printf '%s\n' "$kubelet_flags" | sed -n 's/^--config=//p'; echo /var/lib/kubelet/config.yaml; } |
      while IFS= read -r config; do
        sed -n "s/^[ \"]*staticPodPath\"*: *[\"']*\([^\"' ]*\).*/\1/p" "$config" 2>/dev/null
      done
  } | grep . || echo /etc/kubernetes/manifests
  printf '%s\n' /var/lib/rancher/rke2/agent/pod-manifests /var/lib/rancher/k3s/agent/pod-manifests
}
