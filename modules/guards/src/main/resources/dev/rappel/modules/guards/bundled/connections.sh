# shellcheck shell=sh
# Reads the TCP connections of a process from /proc, where ports and addresses are hexadecimal.

# Prints the socket table's lines for process $1. Without the privileges to see its files, those of its user count.
own_sockets() {
  if [ -r "/proc/$1/fd" ]; then
    find "/proc/$1/fd" -lname 'socket:*' -printf '%l\n' | tr -dc '0-9\n' |
      grep -hwFf - "/proc/$1/net/tcp" "/proc/$1/net/tcp6"
  else
    uid=$(sed -n 's/^Uid:[[:space:]]*\([0-9]*\).*/\1/p' "/proc/$1/status")
    grep -hE "^ *[0-9]+:( +[^ ]+){6} +$uid " "/proc/$1/net/tcp" "/proc/$1/net/tcp6"
  fi
} 2>/dev/null

# Prints "in PLACE LOCAL_PORT" or "out PLACE REMOTE_PORT" for each established connection of process $1, and
# "listen - PORT" for each port that it listens on. PLACE is "remote" if the other end is on another host, or else "local".
connections() {
  sockets=$(own_sockets "$1")
  listening=" $(printf '%s\n' "$sockets" | sed -n 's/^ *[0-9]*: [0-9A-F]*:\([0-9A-F]*\) [^ ]* 0A .*/\1/p' | tr '\n' ' ')"
  for port in $listening; do echo "listen - $((0x$port))"; done
  printf '%s\n' "$sockets" | while read -r _ here there state _; do
    [ "$state" = 01 ] || continue
    place=remote
    case ${there%:*} in "${here%:*}" | ??????7F | 0000000000000000FFFF0000??????7F) place=local ;; esac
    case $listening in
      *" ${here#*:} "*) echo "in $place $((0x${here#*:}))" ;;
      *) echo "out $place $((0x${there#*:}))" ;;
    esac
  done
}

# Succeeds if the name of a thread of process $1 matches the extended regular expression $2.
has_thread() { grep -qsE "$2" "/proc/$1"/task/*/comm; }
