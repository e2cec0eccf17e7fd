# Prints "empty PATH" or "other PATH" for each existing path that a user may not access as required.
# "empty" is a directory that contains at most lost+found. Fails if it cannot switch to the user.
# $1 the user, $2 its primary group, then pairs of permissions (such as rwx) and path
# A user or group that has yet to be created owns nothing, like this reserved ID.
need id cut tr find
unused=65533
uid=$(id -u -- "$1" 2> /dev/null) || uid=$unused
gid=$(getent group "$2" | cut -d : -f 3)
gid=${gid:-$unused}
groups=$(id -G -- "$1" 2> /dev/null | tr ' ' ,)
shift 2
as_user() { setpriv --reuid="$uid" --regid="$gid" --groups="${groups:-$gid}" "$@"; }
as_user true || exit
allowed() {
  for permission in r w x; do
    case $1 in *$permission*) yes_or_no as_user test "-$permission" "$2" || return ;; esac
  done
}
while [ $# -gt 1 ]; do
  if [ -e "$2" ] && ! allowed "$1" "$2"; then
    if [ -d "$2" ] && [ -z "$(find "$2/" -mindepth 1 -maxdepth 1 ! -name lost+found -print -quit)" ]; then
      printf 'empty %s\n' "$2"
    else
      printf 'other %s\n' "$2"
    fi
  fi
  shift 2
done
