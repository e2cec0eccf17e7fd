# shellcheck shell=sh
# Lists this host's static pod manifests. The kubelet ignores subdirectories, and names that begin with a dot.
#   kubelet running|stopped
#   directory PATH              one that the kubelet may read, as configured and with links resolved
#   manifest PATH TARGET BASE64 separated by tabs; TARGET is the path with links resolved
need grep tr sed sort readlink head base64
if kubelet_runs; then echo 'kubelet running'; else echo 'kubelet stopped'; fi
manifest_directories | sort -u | while IFS= read -r directory; do
  printf 'directory %s\n' "${directory%/}" "$(readlink -m -- "$directory")"
  for file in "${directory%/}"/*; do
    [ -f "$file" ] || continue
    printf 'manifest %s\t%s\t%s\n' "$file" "$(readlink -f -- "$file")" "$(head -c 262144 -- "$file" 2>/dev/null | base64 -w0)"
  done
done
