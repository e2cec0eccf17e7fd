folder=$1 mode=$2 owner=$3
if [ -n "$owner" ]; then
  user=${owner%%:*}
  group=${owner#"$user"}
  group=${group#:}
  set --
  [ -z "$user" ] || set -- ! -user "$user"
  [ -z "$group" ] || set -- "$@" ${user:+-o} ! -group "$group"
  find -H "$folder" -mindepth 1 -ignore_readdir_race ! -type l \( "$@" \) -exec chown -- "$owner" {} + || exit
fi
[ -z "$mode" ] || find -H "$folder" -mindepth 1 -ignore_readdir_race ! -type l ! -perm "$mode" -exec chmod -- "$mode" {} +
