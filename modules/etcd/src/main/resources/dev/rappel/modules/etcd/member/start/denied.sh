# shellcheck shell=sh disable=SC2154 # read_account sets prepared
# Prints those of the existing files that a member could not use.
# $1 its unit, $2 the user in the unit's files, which systemd may not have loaded yet, $3 written, run or started, then the files
need id
read_account "$1" "$4"
[ -z "$prepared" ] || exit 0
# shellcheck disable=SC2034 # is_denied reads it
[ -n "$dynamic" ] || unit_user=$2
use=$3
shift 3
case $use in written) access=-w ;; *) access=-x ;; esac
# Succeeds if the kernel refuses to execute a binary despite its mode, as fapolicyd does for all users but root.
is_refused() {
  [ "$use" = started ] && [ -n "$unit_uid" ] || return 1
  setpriv --reuid="$unit_uid" --regid="$unit_gid" --groups="${unit_gids:-$unit_gid}" env -i "$1" --version >/dev/null 2>&1 </dev/null
  [ $? = 126 ]
}
for file; do
  # A busy member may rename its spare WAL file meanwhile, and a file that is gone looks denied.
  if [ -e "$file" ] && is_denied "$access" "$file" && [ -e "$file" ]; then
    case $access in -x) printf '%s\n' "run $file" ;; *) printf '%s\n' "$use $file" ;; esac
  elif is_refused "$file"; then
    printf '%s\n' "started $file"
  fi
done
