# shellcheck disable=SC2154 # variables are shared with the scripts that this one is joined to
# shellcheck disable=SC1007 # `name=` clears a variable
# shellcheck disable=SC2086,SC2013 # lists are split into words
# shellcheck disable=SC2015
word=$1
read -r line <"/proc/$PPID/stat" || exit 0
above=${line#*'('}
above=${above%')'*}
connected() {
  up=$1
  while [ "$up" -gt 1 ]; do
    read -r line <"/proc/$up/stat" || return 1
    name=${line#*'('}
    case ${name%')'*} in "$above" | sshd* | dropbear*) return 0 ;; esac
    set -- ${line##*) }
    up=$2
  done
  return 1
}
tell() {
  read -r boot </proc/sys/kernel/random/boot_id
  user=$(stat -c %U "/proc/$top")
  pids= names=
  for p in $(members "$top"); do
    read -r line <"/proc/$p/stat" || continue
    pids=$pids,$p
    name=${line#*'('}
    if [ "$p" = "$top" ]; then set -- ${line##*) }; else names="$names, ${name%')'*}"; fi
  done
  echo "$word left $top ${20} $boot $user ${pids#,} ${names#, }"
}
for f in $(grep -alzx "rappel-[w]ork-[0-9]*" /proc/[0-9]*/cmdline); do
  top=${f#/proc/}
  top=${top%/*}
  ! connected "$top" && grep -aqzx "rappel-work-$top" "$f" || continue
  n=0
  while [ -d "/proc/$top" ] && [ $n -lt 5 ]; do
    meet
    [ $child = none ] || { tell; break; }
    sleep 0.1
    n=$((n + 1))
  done
done
