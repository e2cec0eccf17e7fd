name_of() { entry=$(getent "$1" -- "$2" || getent "$1" "$3" || echo "$3"); echo "${entry%%:*}"; }
echo "creator $(name_of passwd "$(id -u)" "$(id -u)"):$(name_of group "$(id -g)" "$(id -g)")"
[ "$(id -u)" != 0 ] || echo "restored $(printf '%s' "$4" | while IFS=: read -r user uid group gid; do
  printf '%s:%s/' "$(name_of passwd "$user" "$uid")" "$(name_of group "$group" "$gid")"
done)"
cd -- "$1" 2>/dev/null || { echo none; exit 0; }
[ ! -g . ] || echo "setgid $(name_of group "$(stat -c %g .)" "$(stat -c %g .)")"
[ ! -w . ] || echo writable
echo "at $(printf '%s' "$(pwd -P)" | base64 | tr -d '\n')"
[ -z "$2" ] || echo "owner $(id -u -- "$2" 2>/dev/null || echo "$2")"
[ -z "$3" ] || echo "group $({ getent group "$3" || echo "::$3"; } | cut -d: -f3)"
shift 4
echo "there $(printf './%s\0' "$@" |
  xargs -0 -r stat --printf '%f\0%u\0%g\0%s\0%y\0%n\0' -- 2>/dev/null | base64 | tr -d '\n')"
echo "links $(for f do [ ! -L "$f" ] || printf './%s\0' "$f"; done |
  xargs -0 -r sh -c 'find "$@" -maxdepth 0 -printf "%Y\0%l\0%p\0"' sh | base64 | tr -d '\n')"
