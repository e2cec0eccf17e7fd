# shellcheck shell=sh
# Lists this host's static pod manifests. The kubelet ignores subdirectories, and names that begin with a dot.
#   kubelet running|stopped
#   directory PATH TARGET       one that the kubelet may read. Fields are separated by tabs; TARGET has links resolved
#   manifest PATH TARGET BASE64 the content is - if the file is unreadable or too large
need grep tr sed sort readlink find base64
if kubelet_runs; then echo 'kubelet running'; else echo 'kubelet stopped'; fi
manifest_directories | sort -u | while IFS= read -r directory; do
  printf 'directory %s\t%s\n' "${directory%/}" "$(readlink -m -- "$directory")"
  for file in "${directory%/}"/*; do
    [ -f "$file" ] || continue
    content=-
    if [ -r "$file" ] && [ -n "$(find -L "$file" -size -1024k)" ]; then content=$(base64 -w0 < "$file") || content=-; fi
    printf 'manifest %s\t%s\t%s\n' "$file" "$(readlink -f -- "$file")" "$content"
  done
done
