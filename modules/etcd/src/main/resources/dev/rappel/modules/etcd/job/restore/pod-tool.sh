# shellcheck shell=sh disable=SC2154 # the variables are those of pods.sh and find_pod
# Finds a restore tool for a static pod: in the running container, on the host, or in the image.
image_root=/run/rappel-etcd-image
# Sets tool_names to the restore tools of minor version $1, or with $runs_server to etcd itself.
choose_tools() {
  case $1 in 3.[45]) tool_names='etcdutl etcdctl' ;; *) tool_names=etcdutl ;; esac
  version_argument=version
  [ -z "$runs_server" ] || tool_names=etcd version_argument=--version
}
# Sets tool to a restore tool of minor version $1, below the root directory $2.
tool_below() {
  choose_tools "$1"
  for tool_name in $tool_names; do
    for tool in "$2/usr/local/bin/$tool_name" "$2/usr/bin/$tool_name"; do
      case $(ETCDCTL_API=3 "$tool" "$version_argument" 2>/dev/null) in "$tool_name "[Vv]"ersion: $1".*) return 0 ;; esac
    done
  done
  return 1
}
# Sets tool if one of minor version $1 can run without mounting the image.
find_tool() {
  find_pod
  { [ -n "$pid" ] && tool_below "$1" "/proc/$pid/root"; } || tool_below "$1" ''
}
can_mount() { containerd_cli 60 images ls -q 2>/dev/null | grep -qxF -- "$(qualified "$1")"; }
unmount_image() {
  [ -d "$image_root" ] || return 0
  containerd_cli 60 images unmount ${snapshotter:+--snapshotter "$snapshotter"} --rm "$image_root" > /dev/null 2>&1
  rmdir "$image_root"
}
# Runs the restore tool. $1 the minor version, $2 the image, then the tool's arguments
pod_tool() (
  minor=$1 image=$2
  shift 2
  if ! find_tool "$minor"; then
    snapshotter=$(containerd_setting snapshotter)
    unmount_image
    trap unmount_image EXIT
    mkdir -p "$image_root" || exit
    containerd_cli 0 images mount ${snapshotter:+--snapshotter "$snapshotter"} "$(qualified "$image")" "$image_root" > /dev/null || exit
    if ! tool_below "$minor" "$image_root"; then
      echo "the image $image has no ${tool_names%% *} $minor; copy it from the release archive to /usr/local/bin"
      exit 1
    fi
  fi
  ETCDCTL_API=3 "$tool" "$@"
)
