# Prints the least time that a packet takes to each peer and back, in milliseconds; nothing for one that does not answer.
# The least of five is the network's own, and the same again a minute later; a busy host may add anything to the others.
# $1 the peer's name or address, $2 the port at which it answers peers, and so on
# Where pings are filtered, connections tell: one is open after a round trip. Bash alone needs no program for that.
# shellcheck disable=SC2016 # for that shell
connect='TIMEFORMAT=%R
for _ in 1 2 3 4 5; do t=$({ time : 3<>"/dev/tcp/$0/$1"; } 2>&1) && echo "$t"; done'
command -v ping > /dev/null || command -v bash > /dev/null || { echo missing; exit; }
while [ $# -gt 1 ]; do
  {
    # In iputils and busybox: least/mean/most
    least=$(ping -q -c 5 -i 0.2 -w 6 "$1" 2>/dev/null | sed -n 's|^r.* = \([0-9.]*\)/.*|\1|p')
    if [ -n "$least" ]; then echo "$least"; else
      timeout 20 bash -c "$connect" "$1" "$2" 2>/dev/null | sort -n | sed -n '1s/$/e3/p'
    fi
  } &
  shift 2
done
wait
