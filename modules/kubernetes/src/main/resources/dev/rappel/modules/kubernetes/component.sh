# shellcheck shell=sh
# Describes a running control plane component; prints nothing if the host has none.
# $1 its binary, then more files to watch besides an API server's etcd CA.
need grep head tr sed tail date readlink find
process=$(processes "$1" | head -n 1)
[ -n "$process" ] || exit 0
pid=${process% *}
shift
echo "pid $pid"
echo "supervisor ${process#* }"
started=$(start_of "$pid")
for file in "$(flags_of "$pid" | sed -n 's/^etcd-cafile=//p' | tail -n 1)" "$@"; do
  [ -n "$file" ] || continue
  file=$(readlink -m -- "$file")
  echo "watched $file"
  # A rename keeps the modification time, so the status change time counts too.
  if [ -n "$(find "$file" -maxdepth 0 -newerct "@$started" 2>/dev/null)" ]; then echo "changed $file"; fi
done
