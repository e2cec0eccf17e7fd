# shellcheck shell=sh
# Reports what a host has of etcd
# $1: the data directory; $2: the WAL directory, or nothing; $3: the WAL directory of an installed member;
# $4…: the files that a creation writes.
# Output:
#   data PATH          a directory that holds a member's data
#   log PATH           a segment of the installed member's WAL
#   file SHA256 PATH   one of those files; SHA256 is - for anything but a regular file
#   directory PATH     a data, WAL or certificate directory that exists
#   free KIB PATH      the space on the file system of the data directory, and on that of the binaries
#   user etcd          the account exists
need ls sha256sum dirname df sed tr cut
data=$1 wal=$2
for segment in "$3"/*.wal; do
  if [ -f "$segment" ]; then echo "log $segment"; fi
done
shift 3
for member in "$data/member" "$data"/*/member /var/lib/etcd/member /var/lib/etcd/*/member; do
  if [ -n "$(ls -A -- "$member" 2>/dev/null)" ]; then echo "data ${member%/member}"; fi
done
# A new member deletes everything in its WAL directory.
if [ -n "$wal" ] && [ -n "$(ls -A -- "$wal" 2>/dev/null)" ]; then echo "data $wal"; fi
for file; do
  if [ -f "$file" ]; then
    sum=$(sha256sum <"$file") || exit
    echo "file ${sum%% *} $file"
  elif [ -e "$file" ] || [ -L "$file" ]; then
    echo "file - $file"
  fi
done
for directory in "$data" "$wal" /etc/etcd/pki; do
  if [ -d "$directory" ]; then echo "directory $directory"; fi
done
for directory in "$data" /usr/local/bin; do
  existing=$directory
  while [ ! -d "$existing" ]; do existing=$(dirname -- "$existing"); done
  echo "free $(df -Pk -- "$existing" | sed -n '$p' | tr -s ' ' | cut -d ' ' -f 4) $directory"
done
if getent passwd etcd >/dev/null; then echo "user etcd"; fi
