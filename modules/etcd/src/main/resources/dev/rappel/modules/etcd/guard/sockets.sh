# shellcheck shell=sh
# Prints "STATE LOCAL_PORT REMOTE_PORT", in the hexadecimal of proc_net_tcp(5), for each TCP socket of process $1.
# The tables are those of its own network namespace. Prints nothing without the permission to inspect it.
need cat sed find tr sort
{
  cat "/proc/$1/net/tcp" "/proc/$1/net/tcp6" |
    sed -n 's/^ *[0-9]*: [^ ]*:\([^ ]*\) [^ ]*:\([^ ]*\) \(0[1A]\)\(  *[^ ]*\)\{5\}  *\([0-9]*\) .*/\5 \3 \1 \2/p'
  find "/proc/$1/fd" -lname 'socket:*' -printf '%l\n' | tr -cd '0-9\n'
} 2>/dev/null | sort -u | {
  # Sorted, an inode that the process owns comes right before the description of its socket.
  while read -r inode socket; do
    if [ -z "$socket" ]; then owned=$inode; elif [ "$inode" = "$owned" ]; then echo "$socket"; fi
  done
}
