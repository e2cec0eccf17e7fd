# shellcheck shell=sh
# Reports what a host has of etcd
# $1: the data directory; $2: the WAL directory, or nothing; $3: the WAL directory of an installed member;
# $4…: the files that a creation writes.
# Output:
#   data PATH          a directory that holds a member's data
#   log PATH           a segment of the installed member's WAL
#   file SHA256 PATH   one of those files; SHA256 is - for anything but a regular file
need ls sha256sum
data=$1 wal=$2
for segment in "$3"/*.wal; do
  if [ -f "$segment" ]; then echo "log $segment"; fi
done
shift 3
for member in "$data/member" "$data"/*/member /var/lib/etcd/member /var/lib/etcd/*/member; do
  if [ -n "$(ls -A -- "$member" 2>/dev/null)" ]; then echo "data ${member%/member}"; fi
done
for segment in "${wal:-$data/member/wal}"/*.wal; do
  if [ -f "$segment" ]; then echo "data ${wal:-$data}"; fi
done
for file; do
  if [ -f "$file" ]; then
    sum=$(sha256sum <"$file") || exit
    echo "file ${sum%% *} $file"
  elif [ -e "$file" ] || [ -L "$file" ]; then
    echo "file - $file"
  fi
done
