# shellcheck shell=sh disable=SC2034 # the callers use these variables
# Prints a setting of the kubelet. $1 its name
kubelet_setting() { sed -n "s/^$1: *[\"']*\([^\"' ]*\).*/\1/p" /var/lib/kubelet/config.yaml 2>/dev/null; }
# Sets manifest to the etcd static pod's manifest, rivals to any others, and folder to the kubelet's directory. The
# manifest of a stopped pod is in the directory $parking, which the kubelet ignores; parked is then set.
locate_manifest() {
  folder=$(kubelet_setting staticPodPath) manifest='' rivals='' parked=''
  folder=${folder:-/etc/kubernetes/manifests}
  parking=$folder/.rappel-stopped
  for f in "$folder"/* "$parking"/*; do
    if [ ! -f "$f" ] || ! grep -qsE "^ *(- +|command:.*)[\"']?(/[^ \"']*/)?etcd[\"']?(,.*|\])? *$" "$f"; then continue; fi
    case $f in
    "$parking"/*) [ -n "$manifest" ] || manifest=$f parked=yes ;;
    *) if [ -z "$manifest" ]; then manifest=$f; else rivals="$rivals $f"; fi ;;
    esac
  done
}
