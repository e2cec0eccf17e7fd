# Writes a claim, lists the others, and then follows the commands on stdin. The claim stays when stdin closes.
# $1 is a nonce, $2 to $4 are the claim's first lines, and $5 is the longest gap between renewals, in seconds.
# shellcheck disable=SC2154 # set by claims.sh
own=$claims.$1
umask 022
set -C
exec 8>"$own"
read_uptime
renewed=$now
printf '%s\n' "$2" "$3" "$4" "$now" >&8 || exit 1
echo
list_claims "$own"
! claims_end_with_session || echo rappel-ends-with-session
echo "$1 written $own"
held=yes
while read -r command new_intent; do
  [ "$command" != release ] || exec rm -f "$own"
  read_uptime
  [ $((now - renewed)) -le "$5" ] && [ -e "$own" ] || held=no
  renewed=$now
  # The shell's own printf may write line by line, and a reader would then miss the renewal.
  if [ "$held" = no ]; then
    env printf '%s\n' lapsed ${new_intent:+"intent $new_intent"} "$now"
  elif [ "$command" = publish ]; then
    env printf '%s\n' "intent $new_intent" "$now"
  else
    echo "$now"
  fi >&8 || exit 1
  [ "$command" != publish ] || echo "$1 held $held"
done
env printf '%s\n' disconnected "$renewed" >&8
