# shellcheck shell=sh
# Prints the static pod manifest that runs binary $1. If the manifests are unreadable, it goes by their names.
manifest_of() {
  directory=$(sed -n "s/^staticPodPath: *[\"']*\([^\"' ]*\).*/\1/p" /var/lib/kubelet/config.yaml 2>/dev/null)
  for file in "${directory:-/etc/kubernetes/manifests}"/*; do
    if [ -r "$file" ]; then
      grep -qsE "^ *- +[\"']?(/[^ \"']*/)?$1[\"']?[[:space:]]*\$" "$file" || continue
    else
      [ "${file##*/}" = "$1.yaml" ] || continue
    fi
    echo "$file"
    return
  done
}
