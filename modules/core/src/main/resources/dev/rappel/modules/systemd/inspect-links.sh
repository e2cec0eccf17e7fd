# shellcheck shell=sh disable=SC2154
# Reports on the links of the unit $1, which the action $2 has changed from the state $3. A successful undo deletes the
# record of the links, so without one there is nothing to revert; but if the state differs, the record has expired.
if search "$record"; then
  report applied "links of $1"
  exit
fi
report reverted "links of $1"
state=$(systemctl is-enabled -- "$1" 2>/dev/null)
[ -z "$3" ] || [ "${state:-not-found}" = not-found ] || [ "$state" = "$3" ] || [ -n "$(find_other :)" ] ||
  report no_backup "links of $1"
