# shellcheck disable=SC2086 # lists are split into words
holds() { tr '\0' '\n' <"/proc/$pid/cmdline" | grep -qxF -e "$word"; }
pid=$1 word=$2 all=$3 list=$1
exec 2>/dev/null
holds || exit 0
up=$pid
while [ "$all" = yes ] && [ "$up" -gt 1 ]; do
  read -r line <"/proc/$up/stat" || break
  name=${line#*'('}
  case ${name%')'*} in sshd* | dropbear*) list="$up $pid"; break ;; esac
  set -- ${line##*) }
  up=$2
done
kill $list
n=0
while holds; do
  [ $n -lt 30 ] || exit 1
  sleep 0.1
  n=$((n + 1))
done
exit 0
