# Writes a claim, lists all claims, and then follows the commands on stdin. The claim stays when stdin closes.
# $1 is a nonce, $2 to $4 are the claim's first lines, and $5 is the age in seconds at which claims expire.
# shellcheck disable=SC2154 # set by claims.sh
own=$claims.$1
umask 022
set -C
exec 8>"$own"
read_uptime
printf '%s\n' "$2" "$3" "$4" "$now PEER" >&8 || exit 1
list_claims "$1"
echo "$1 written $own"
for claim in "$claims".*; do
  if read_claim "$claim" && [ "$age" -gt $(($5 * 2)) ]; then rm -f "$claim"; fi
done 2>/dev/null
while read -r command argument; do
  case $command in
  renew)
    read_uptime
    echo "$now $argument" >&8 || exit 1
    ;;
  evict)
    for claim in "$claims".*; do
      if read_claim "$claim" && [ "$cluster $token" = "$argument" ]; then rm -f "$claim"; fi
    done 2>/dev/null
    ;;
  release) exec rm -f "$own" ;;
  esac
done
