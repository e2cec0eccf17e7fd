# shellcheck disable=SC2086 # lists are split into words
failed_dependents() {
  [ -n "$needed" ] || return 0
  (IFS=' '; set -f; systemctl show -p Id,ActiveState,StateChangeTimestampMonotonic,Job -- $needed; echo) |
    while IFS= read -r l; do
      case $l in
      Id=*) id=${l#*=} ;;
      ActiveState=*) state=${l#*=} ;;
      StateChangeTimestampMonotonic=*) changed=${l#*=} ;;
      Job=[1-9]*) state= ;;
      '') [ "$state" != failed ] || echo "$id $changed"; state= ;;
      esac
    done
}
