# Prints those of some files that a process could not open if it was started now. Root may read all, so this asks with the
# process's own user and groups, and with those that the user has got since. $1 the process, then the files
while read -r k v; do
  case $k in
  Uid:) uid=${v%%[!0-9]*} ;;
  Gid:) gid=${v%%[!0-9]*} ;;
  Groups:) groups=$(printf %s "$v" | tr ' ' ,) ;;
  esac
done < "/proc/$1/status"
shift
command -v setpriv > /dev/null || exit 0
name=$(getent passwd "$uid")
for g in $(id -G -- "${name%%:*}" 2>/dev/null); do groups=${groups:+$groups,}$g; done
if [ -n "$groups" ]; then groups=--groups=$groups; else groups=--clear-groups; fi
setpriv --reuid="$uid" --regid="$gid" "$groups" sh -c 'for f; do [ -r "$f" ] || printf "%s\n" "$f"; done' sh "$@"
