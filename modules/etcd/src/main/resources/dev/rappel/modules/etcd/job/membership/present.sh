# What is there already. $1 a user, $2… paths
need sha256sum
if getent passwd "$1" > /dev/null; then printf 'user %s\n' "$1"; fi
shift
for p; do
  if [ -f "$p" ]; then sum=$(sha256sum < "$p") || exit; printf 'file %s\n' "${sum%% *} $p"
  elif [ -e "$p" ]; then printf 'folder %s\n' "$p"; fi
done
