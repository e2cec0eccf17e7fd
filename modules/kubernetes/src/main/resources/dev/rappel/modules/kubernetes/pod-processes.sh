# shellcheck shell=sh
# Describes the processes of binary $1 in static pods, one on each line, in fields that tabs separate:
#   process BASE64 AGE IMAGES   its command line; "new" if it has started since manifest $2 changed; the names of its image
need grep sed tr base64 timeout

endpoint=$(sed -n "s/^containerRuntimeEndpoint: *[\"']*\([^\"' ]*\).*/\1/p" /var/lib/kubelet/config.yaml 2>/dev/null)
cri() { timeout 20 crictl ${endpoint:+-r "$endpoint"} "$@"; }
containerd_cli() { timeout 20 ctr ${endpoint:+-a "${endpoint#unix://}"} -n k8s.io "$@"; }

# Prints every name of the image of container $1, because the runtime may have recorded any of them.
image_names() {
  if command -v crictl > /dev/null; then
    image=$(cri inspect -o go-template --template '{{.status.imageRef}}' "$1") && [ -n "$image" ] &&
      cri inspecti -o go-template --template '{{range .status.repoTags}}{{.}} {{end}}{{range .status.repoDigests}}{{.}} {{end}}' "$image"
    return
  fi
  image=$(containerd_cli containers ls "id==$1" | sed -n '2s/^[^ ]* *\([^ ]*\).*/\1/p')
  digest=$(containerd_cli images ls "name==$image" | grep -o 'sha256:[0-9a-f]*' | tail -n 1)
  [ -z "$digest" ] || containerd_cli images ls -q "target.digest==$digest"
} 2>/dev/null

changed=$(changed_at "$2")
processes "$1" | while read -r pid supervisor; do
  [ "$supervisor" = pod ] || continue
  # A process that is exiting has no command line.
  command_line=$(base64 -w0 2>/dev/null < "/proc/$pid/cmdline")
  started=$(start_of "$pid" 2>/dev/null)
  if [ -z "$command_line" ] || [ -z "$started" ]; then continue; fi
  age=old
  [ "${started%.*}" -lt "$changed" ] || age=new
  container=$(grep -os '[0-9a-f]\{64\}' "/proc/$pid/cgroup" | tail -n 1)
  printf 'process %s\t%s\t%s\n' "$command_line" "$age" "$([ -z "$container" ] || image_names "$container" | tr '\n' ' ')"
done
