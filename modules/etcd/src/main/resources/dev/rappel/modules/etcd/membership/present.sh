# What is there already. $1 a user, $2… paths
if getent passwd "$1" > /dev/null; then printf 'user %s\n' "$1"; fi
shift
for p; do
  if [ -f "$p" ]; then printf 'file %s\n' "$(sha256sum < "$p" | cut -c -64) $p"
  elif [ -e "$p" ]; then printf 'folder %s\n' "$p"; fi
done
