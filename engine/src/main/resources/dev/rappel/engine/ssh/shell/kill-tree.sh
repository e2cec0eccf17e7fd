# shellcheck disable=SC2086 # lists are split into words
top=$1 start=$2 boot=$3
same() {
  read -r now </proc/sys/kernel/random/boot_id && [ "$now" = "$boot" ] || return 1
  read -r line <"/proc/$top/stat" || return 1
  set -- ${line##*) }
  [ "${20}" = "$start" ]
}
[ "$start" = - ] || same 2>/dev/null || exit 0
# Dead is dead, whether or not its parent has heard of it.
living() {
  for p in $list; do
    read -r line <"/proc/$p/stat" || continue
    case ${line##*) } in [ZX]*) ;; *) return 0 ;; esac
  done 2>/dev/null
  return 1
}
meet
list=$(members "$top")
# Where no process can be started, nothing is known of the others.
[ "$list" ] || exit 1
# Else the shell would go on with what it was to do next. (If it were only stopped, its
# sudo would stop as well, and stay.)
kill -KILL "$top" 2>/dev/null
kill -TERM $list 2>/dev/null
n=0
while living && [ $n -lt 20 ]; do
  sleep 0.1
  n=$((n + 1))
done
list=$(members $list)
kill -KILL $list 2>/dev/null
n=0
while living; do
  [ $n -lt 30 ] || exit 1
  sleep 0.1
  n=$((n + 1))
done
exit 0
