# shellcheck shell=sh
# Prints the member's user, and the permissions of its files and directories. $1 its user, $2 its group, $3… paths
# systemd allocates a dynamic user from this range, and only while its unit runs, so no other host knows it by name.
need id stat
is_dynamic() { [ "$1" -ge 61184 ] && [ "$1" -le 65519 ]; }
name_or_id() { if [ "$1" = UNKNOWN ] || is_dynamic "$2"; then echo "$2"; else printf '%s\n' "$1"; fi; }
if [ -n "$1" ]; then
  group=${2:-$(id -gn -- "$1" 2> /dev/null)}
  getent passwd "$1" | while IFS=: read -r name _ uid _ _ home shell; do
    is_dynamic "$uid" || printf 'user %s:%s:%s:%s\n' "$name" "$group" "$home" "$shell"
  done
fi
shift 2
stat -L -c '%a:%U:%u:%G:%g:%n' -- "$@" 2> /dev/null | while IFS=: read -r mode user uid group gid path; do
  printf 'path %s %s:%s %s\n' "$mode" "$(name_or_id "$user" "$uid")" "$(name_or_id "$group" "$gid")" "$path"
done
