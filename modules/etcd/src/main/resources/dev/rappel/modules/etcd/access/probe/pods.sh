# shellcheck shell=sh disable=SC2034,SC2154,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# The manifest of etcd's static pod, and the files that Rappel keeps about it.

# The kubelet applies a manifest at once, so edits go to a draft in this directory until the member may stop.
drafts=/var/lib/rappel/etcd/manifests
# The unit that returns a parked manifest at the next boot
boot_unit=/etc/systemd/system/rappel-etcd-manifest.service
boot_link=/etc/systemd/system/multi-user.target.wants/${boot_unit##*/}
# Marks an unfinished stop.
stopping=/run/rappel-etcd-stopping
# Names the process that the kubelet is replacing.
replaced=/run/rappel-etcd-replaced

# Prints a setting of the kubelet. $1 its name
kubelet_setting() { sed -n "s/^$1: *[\"']*\([^\"' ]*\).*/\1/p" /var/lib/kubelet/config.yaml 2>/dev/null; }

# Sets manifest, and folder to the kubelet's directory. The manifest of a stopped pod is in the directory $parking, which
# the kubelet ignores; parked is then set. Of several files that run etcd, it takes the one that looks least like a
# copy; kubeadm's own counts even if it is broken.
locate_manifest() {
  local file directory
  folder=$(kubelet_setting staticPodPath) manifest='' parked=''
  folder=${folder:-/etc/kubernetes/manifests}
  parking=$folder/.rappel-stopped
  for directory in "$folder" "$parking"; do
    for file in "$directory"/etcd.yaml "$directory"/etcd*.y*ml "$directory"/*.y*ml "$directory"/*; do
      [ -f "$file" ] || continue
      [ "${file##*/}" = etcd.yaml ] ||
        grep -qsE "^ *(- +|command:.*)[\"']?(/[^ \"']*/)?etcd[\"']?(,.*|\])?[[:space:]]*$" "$file" || continue
      manifest=$file
      [ "$directory" = "$folder" ] || parked=yes
      return 0
    done
  done
}

# Prints the image that manifest $1 names.
image_of() { sed -n "/^ *-* *image:/{s/^ *-* *image: *[\"']*\([^\"' ]*\).*/\1/p;q;}" "$1"; }

# Sets draft to the path of the draft of manifest $1. Succeeds if it was begun on that manifest, and differs from it.
draft_of() {
  local base
  draft=$drafts/${1##*/}
  read -r base < "$draft.of" && [ "$base" = "$(sha256sum < "$1")" ] && [ "$base" != "$(sha256sum < "$draft")" ]
} 2>/dev/null

# Prints what the file $replaced holds if manifest $1 replaces the current process.
replacement() { echo "$pid $(cut -d ' ' -f 22 "/proc/$pid/stat") $(sha256sum < "$1")"; } 2>/dev/null

# A process does not count as running during the seconds that the kubelet takes to replace it.
ignore_replaced_process() {
  if [ -z "$parked" ] && [ -f $replaced ] && [ "$(cat $replaced)" = "$(replacement "$manifest")" ]; then pid='' exe=''; fi
}
