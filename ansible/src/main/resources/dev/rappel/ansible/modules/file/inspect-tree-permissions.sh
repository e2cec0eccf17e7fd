# shellcheck shell=sh disable=SC2154,SC2317
# Reports on the subject $1, whose previous permissions are recorded in the backup named $2. The other parameters are
# those of set-tree-permissions.sh. A successful undo deletes the record, so without one there is nothing to revert; but
# if no entry has its previous permissions either, the record has expired.
subject=$1 record=$2 top=$3
if [ "$4" = 1 ]; then depth=-mindepth level=1; else depth=-maxdepth level=0; fi
shift 5
if search "$record"; then
  report applied "$subject"
  exit
fi
report reverted "$subject"
[ -n "$(find "$top" "$depth" "$level" -type "$1" -perm "$2" -uid "$3" -gid "$4" -print -quit 2>/dev/null)" ] ||
  [ -n "$(find_other :)" ] || report no_backup "$subject"
