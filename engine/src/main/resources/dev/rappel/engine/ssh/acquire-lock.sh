# shellcheck disable=SC2154 # variables are shared with the scripts that this one is joined to
# shellcheck disable=SC2015
exec 9<"$p" || { echo "$1 failed cannot open $p"; exit; }
n=0
while :; do
  said=$(flock -n -E 75 9 2>&1)
  case $? in
  0)
    (eval "$6") 2>/dev/null
    exec /bin/sh -c "$3" "rappel-lock-$4" "$5" "$1" "$2" "$(date -u '+%Y-%m-%d %H:%M:%S UTC')$7"
    ;;
  75) ;;
  *) echo "$1 failed $said"; exit ;;
  esac
  # A run that has just taken the lock can be seen a moment later.
  find_holders
  [ -z "$all" ] && [ $n -lt 10 ] || break
  n=$((n + 1))
  sleep 0.1
done
describe_holder "$1"
echo "$1 locked"
