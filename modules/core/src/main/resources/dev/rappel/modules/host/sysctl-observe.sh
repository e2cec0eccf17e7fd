# shellcheck disable=SC2002
# A setting of the kernel
echo "me=$(id -u)"
f=$2
if [ -z "$f" ]; then
  f=/etc/sysctl.d/99-sysctl.conf
  for l in /etc/sysctl.d/99-sysctl.conf /usr/lib/sysctl.d/99-sysctl.conf; do
    [ ! -L "$l" ] || f=/etc/sysctl.conf
  done
fi
echo "path=$f"
d=$(readlink -m -- "$f") missing=
echo "target=$d"
[ ! -e "$d" ] || echo "stamp=$(stat -c %i/%.9Y -- "$d")"
while d=${d%/*} && [ -n "$d" ] && [ ! -e "$d" ]; do missing=$d; done
[ -z "$missing" ] || echo "missing=$missing"
[ ! -e "$f" ] || { f=$(base64 -w 0 < "$f") && echo "file=$f"; } || exit
case ${1%%/*} in *.*) p=$(echo "$1" | tr ./ /.) ;; *) p=$1 ;; esac
p=/proc/sys/$p
if [ -e "$p" ]; then
  echo "live=$(cat "$p" 2>/dev/null | tr '\n\t' '  ')"
  [ ! -w "$p" ] || echo settable=yes
fi
