# shellcheck shell=sh disable=SC2154 # read_account sets prepared
# Prints those of the existing files that a member could not use.
# $1 its unit, $2 the user in the unit's files, which systemd may not have loaded yet, $3 written or run, then the files
need id
read_account "$1" "$4"
[ -z "$prepared" ] || exit 0
# shellcheck disable=SC2034 # is_denied reads it
[ -n "$dynamic" ] || unit_user=$2
use=$3
shift 3
case $use in run) access=-x ;; *) access=-w ;; esac
for file; do
  # A busy member may rename its spare WAL file meanwhile, and a file that is gone looks denied.
  if [ -e "$file" ] && is_denied "$access" "$file" && [ -e "$file" ]; then printf '%s\n' "$use $file"; fi
done
