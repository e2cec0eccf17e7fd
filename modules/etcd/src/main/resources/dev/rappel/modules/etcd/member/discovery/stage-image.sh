# shellcheck shell=sh
# Puts an image on the node. $1 the image, $2 its etcd version, $3 an archive with it, or empty to pull it
# include: durable.sh
if ! has_image "$1"; then
  # ctr would unpack with its default snapshotter, which need not be the kubelet's.
  snapshotter=$(containerd_setting snapshotter)
  if [ -n "$3" ]; then
    command -v ctr > /dev/null || fail "archives can only be loaded into containerd; load $1 with the tools of this host's runtime"
    containerd_cli 0 images import ${snapshotter:+--snapshotter "$snapshotter"} "$3" > /dev/null || exit
    has_image "$1" || fail "the archive does not contain $1"
  elif ! output=$(
    if has_crictl; then
      cri 0 pull "$1"
    else
      registry_cli 0 images pull ${snapshotter:+--snapshotter "$snapshotter"} "$(qualified "$1")"
    fi 2>&1
  ); then
    fail "cannot pull $1; pass it with -e etcd_image_archive=FILE, as written by docker save" "$(printf '%s\n' "$output" | tail -n 1)"
  fi
fi
record_version "$1" "$2" && flush "${image_versions:?}"
