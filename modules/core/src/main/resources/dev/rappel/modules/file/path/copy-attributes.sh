# shellcheck shell=sh
# Gives the staged file $2 the extended attributes and the access control list of the file $1, and then the mode $3.
# If $4 is not empty, it is the uid:gid of a new owner, who must not inherit file capabilities. If $5 is 1, the
# staged file also loses the list that it has inherited from its directory.
has_acl() { case $(ls -ldL -- "$1" 2>/dev/null) in ??????????+*) ;; *) return 1 ;; esac; }
size=$(stat -c %s -- "$2") || exit
# As in Ansible, attributes that the user may not read or set are skipped.
cp --attributes-only --preserve=xattr -- "$1" "$2" 2>/dev/null
if has_acl "$1" || { [ "$5" = 1 ] && has_acl "$2"; }; then
  cp --attributes-only --preserve=mode -- "$1" "$2" 2>/dev/null
fi
if [ "$(stat -c %s -- "$2")" != "$size" ]; then
  echo "cp --attributes-only changed the content of $2; the file was not replaced" >&2
  exit 1
fi
[ -z "$4" ] || chown -- "$4" "$2" || exit
chmod -- "$3" "$2"
