# shellcheck shell=sh disable=SC2154 # tool_below and choose_tools set variables
# Runs the restore tool of a Docker or Podman image, or else one on the host, on files below a directory.
# $1 the engine, $2 the minor version, $3 the image, $4 the directory, then the tool's arguments. $image_id, if set, replaces
# the image, whose tag may have moved; $peer_names are the host names in the member's peer URLs
container_tool() (
  engine=$1 minor=$2 image=${image_id:-$3} directory=$4
  shift 4
  export ETCDCTL_API=3
  choose_tools "$minor"
  # Before 3.4.22 and 3.5.6, the tool resolves the member's own peer URLs, although it connects to none.
  hosts=$(for name in $peer_names; do printf ' --add-host %s:127.0.0.1' "$name"; done)
  for name in $tool_names; do
    "$engine" run --rm --network none --entrypoint "$name" "$image" "$version_argument" > /dev/null 2>&1 < /dev/null || continue
    # shellcheck disable=SC2086,SC2093 # several options; the first tool that the image has is used
    exec "$engine" run --rm --network none $hosts --user 0:0 --security-opt label=disable -e ETCDCTL_API \
      ${runs_server:+-e ETCD_UNSUPPORTED_ARCH -w "$directory"} \
      -v "$directory:$directory" --entrypoint "$name" "$image" "$@" < /dev/null
  done
  if ! tool_below "$minor" ''; then
    echo "cannot run ${tool_names%% *} $minor from the image $image; copy it from the release archive to /usr/local/bin"
    exit 1
  fi
  "$tool" "$@"
)
