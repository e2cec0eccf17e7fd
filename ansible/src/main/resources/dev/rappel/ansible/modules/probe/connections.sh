# shellcheck shell=sh
# Prints the addresses of the host $1 and of the peers to ignore, which follow it, and then the kernel's TCP sockets.
role=local
for name; do
  addresses=$(getent ahosts "$name") || case $name in
  *:* | *[0-9]) addresses=$name ;;
  *)
    echo "cannot resolve $name" >&2
    exit 1
    ;;
  esac
  printf '%s\n' "$addresses" | sed "s/^/$role /"
  role=ignored
done
cat /proc/net/tcp || exit
[ ! -e /proc/net/tcp6 ] || cat /proc/net/tcp6
