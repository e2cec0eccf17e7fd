# shellcheck shell=sh disable=SC2154,SC2086,SC2034 # shares variables with ProcessTree.FUNCTIONS; splits lists of PIDs
# Kills the shell with PID $1, start time $2 and boot ID $3, its script, and the holders of its command lock.
# Succeeds only if all have ended. The shell's own watchdog passes - for $2.
# If $4 is "true", it exits with 3 without killing any if some may need root, who needs the tree intact.
top=$1 start=$2 boot=$3 all_or_none=${4-}
if [ "$start" = - ]; then pattern=$top; else pattern=$top.$start; fi
lock=''
for file in "$rappel_locks.$pattern".*.lock; do
  holders_have_ended "$file" || lock=$file
done

is_same_shell() {
  read -r now </proc/sys/kernel/random/boot_id && [ "$now" = "$boot" ] || return 1
  read -r line <"/proc/$top/stat" || return 1
  set -- ${line##*) }
  [ "${20}" = "$start" ]
} 2>/dev/null

print_holders() {
  [ -z "$lock" ] ||
    find /proc/[0-9]*/fd/8 -maxdepth 0 -lname "*/rappel-command.$pattern.*.lock" | cut -d / -f 3 | tr '\n' ' '
} 2>/dev/null

# A zombie counts as ended.
any_running() {
  for p in $list; do
    if read -r line <"/proc/$p/stat"; then
      case ${line##*) } in [ZX]*) ;; *) return 0 ;; esac
    else
      process_has_ended "$p" || return 0
    fi
  done
  return 1
} 2>/dev/null

# shellcheck disable=SC3067 # dash, bash and BusyBox have -O
is_foreign() { [ ! -O /proc/1 ] && [ ! -O "/proc/$1" ] && [ -d "/proc/$1" ]; }

# Sends signal $1, and waits up to $2 tenths of a second.
signal() {
  for p in $list; do
    # Only root may kill sudo: its children would survive, and it holds the lock on their behalf.
    if [ -z "$lock" ] || [ "$start" = - ] || ! is_foreign "$p"; then kill "-$1" "$p"; fi
  done 2>/dev/null
  n=0
  while any_running || ! holders_have_ended "$lock"; do
    [ $n -lt "$2" ] || return 1
    sleep 0.1
    n=$((n + 1))
  done
}

holders=$(print_holders) shell='' session=none
case " $holders" in *" $top "*) shell=$top ;; esac
if [ "$start" = - ] || is_same_shell; then shell=$top; fi
[ -n "$shell$lock" ] || exit 0
[ -z "$shell" ] || meet
list=$(members $shell $holders)
# Where no process can be started, nothing is known of the others.
[ -n "$list" ] || exit 1
if [ "$all_or_none" = true ] && [ -n "$lock" ]; then
  ! processes_are_hidden || exit 3
  for p in $list; do ! is_foreign "$p" || exit 3; done
fi
# Otherwise the shell would run its next script. If it were only stopped, its sudo would stop as well, and stay.
[ -z "$shell" ] || kill -KILL "$shell" 2>/dev/null
signal TERM 20
holders=$(print_holders)
list=$(members $list $holders)
if ! signal KILL 30; then
  [ -n "$lock" ] || exit 1
  # Keeps the lock for survivors that have closed its descriptor. This also keeps the claim of a watchdog locked.
  exec 9<"$lock"
  flock -n 9
  (flock 9 && while any_running; do sleep 1; done) >/dev/null 2>&1 &
  exit 1
fi
[ -z "$lock" ] || rm -f -- "$lock" 2>/dev/null
exit 0
