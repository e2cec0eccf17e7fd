# shellcheck shell=sh
# Prints the files that a process could not open if it was started now. Root may open any, so this switches to the
# process's own user and groups, and to those that the user has joined since.
# $1 the process, then the files to read; after a "--", the files to write, which are printed after "written "
need id stat grep
pid=$1
shift
while read -r k v; do
  case $k in
  Uid:) uid=${v%%[!0-9]*} ;;
  Gid:) gid=${v%%[!0-9]*} ;;
  Groups:) current=$v ;;
  esac
done < "/proc/$pid/status" || exit
# Not every id takes a number.
joined=$(id -G -- "$uid" 2>/dev/null) || {
  name=$(getent passwd "$uid")
  joined=$(id -G -- "${name%%:*}" 2>/dev/null)
}
groups=''
for g in $current $joined; do groups=${groups:+$groups,}$g; done
# shellcheck disable=SC2016 # expanded by the inner shell
set -- sh -c '
  for f; do
    if [ "$f" = -- ]; then writes=yes
    elif [ -z "$writes" ]; then [ -r "$f" ] || printf "%s\n" "$f"
    else [ -w "$f" ] || { [ ! -e "$f" ] && [ -w "${f%/*}/" ]; } || printf "written %s\n" "$f"
    fi
  done' sh "$@"
closed=$(setpriv --reuid="$uid" --regid="$gid" --groups="${groups:-$gid}" "$@") || exit
[ -n "$closed" ] || exit 0
# nsenter needs a program, not the function that stands in for a missing setpriv.
setpriv=$(command -v setpriv)
case $setpriv in
/*) set -- "$setpriv" --reuid="$uid" --regid="$gid" --groups="${groups:-$gid}" "$@" ;;
*)
  need chroot
  setpriv=$(command -v chroot)
  set -- "$setpriv" --userspec="$uid:$gid" --groups="${groups:-$gid}" / "$@"
  ;;
esac
# A dynamic user reaches its directories below /var/lib/private only in its own mount namespace.
if [ "$(stat -L -c %d:%i "/proc/$pid/root$setpriv" 2>/dev/null)" = "$(stat -L -c %d:%i "$setpriv")" ] &&
  need nsenter && inside=$(nsenter -t "$pid" -m -- "$@" 2>/dev/null); then
  closed=$(printf '%s\n' "$closed" | grep -Fx -e "$inside") || [ $? = 1 ] || exit
fi
[ -z "$closed" ] || printf '%s\n' "$closed"
