# Who runs the member, and how its files and folders are kept. $1 its user, $2 its group, $3… paths
if [ -n "$1" ]; then
  group=${2:-$(id -gn -- "$1")}
  getent passwd "$1" | while IFS=: read -r name _ _ _ _ home shell; do printf 'user %s:%s:%s:%s\n' "$name" "$group" "$home" "$shell"; done
fi
shift 2
stat -L -c 'path %a %U:%G %n' -- "$@" 2>/dev/null
:
