# shellcheck shell=sh
# Changes the contents of directory $1 if $2 is 1, or else the entry $1 itself. The old permissions are first appended
# to the backup named $3, unless that is empty. Each following group of six parameters selects entries by type, mode,
# UID and GID, and gives their new UID:GID and mode; either may be empty.
# shellcheck disable=SC2154,SC2016
# include: durable-trees.sh
top=$1 record=/dev/null began=$(date +%s)
if [ "$2" = 1 ]; then depth=-mindepth level=1; else depth=-maxdepth level=0; fi
if [ -n "$3" ]; then
  allocate "$3"
  record=$backup
fi
shift 3
umask 077
while [ $# -ge 6 ]; do
  (
    ids=$5 mode=$6
    set -- "$top" "$depth" "$level" -ignore_readdir_race ! \( -name '.rappel-backup*' -prune \) \
      -type "$1" -perm "$2" -uid "$3" -gid "$4"
    find "$@" -printf '%U:%G\0%m\0%p\0' >>"$record" && flush "$record" || exit
    # chown clears setuid bits, so chmod runs last.
    find "$@" -exec sh -c '
      ids=$1 mode=$2
      shift 2
      { [ -z "$ids" ] || chown -h -- "$ids" "$@"; } && { [ -z "$mode" ] || chmod -- "$mode" "$@"; }
    ' sh "$ids" "$mode" {} +
  ) || exit
  shift 6
done
if [ "$level" = 1 ]; then flush_changed "$top" "$began"; else printf '%s\0' "$top" | flush_each 2>/dev/null || :; fi
