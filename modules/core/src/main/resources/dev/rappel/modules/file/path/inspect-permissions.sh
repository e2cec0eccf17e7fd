# shellcheck shell=sh
# Reports on the subject $1, to whose first path a change has given the uid:gid $2 and the mode $3. Then follow the
# previous uid:gid, the previous mode and the path of each entry.
subject=$1 new_ids=$2 new_mode=$3 status=reverted
shift 3
while [ $# -ge 3 ]; do
  if now=$(stat -L -c '%u:%g 0%a' -- "$3" 2>/dev/null); then
    ids=${now% *} mode=$((${now#* })) old_mode=$((0$2))
    if [ "$ids $mode" != "$1 $old_mode" ]; then
      status=applied
      # An interrupted act may have changed the owner, which clears the setuid bits, but not yet the mode.
      case $ids in "$1" | "${new_ids:-$ids}") ;; *) status=modified ;; esac
      case $mode in "$old_mode" | "$((old_mode & 01777))" | "$((${new_mode:-$mode}))") ;; *) status=modified ;; esac
      break
    fi
  fi
  new_ids='' new_mode=''
  shift 3
done
report "$status" "$subject"
