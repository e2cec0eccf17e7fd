# shellcheck shell=sh disable=SC2154
# Follows the script of a PathQuery, which leaves the path in $p and its nearest existing parent in $a. If that has an
# access control list, prints its default entries. tar can read them, and getfacl is often not installed.
if [ ! -f "$p" ]; then
  case $(ls -ldL -- "$a" 2>/dev/null) in
  d?????????+*)
    acl=$(tar --acls --no-recursion -C "$a" -cf - . 2>/dev/null | tr '\0\n' ',,')
    case $acl in
    *SCHILY.acl.default=*)
      acl=${acl#*SCHILY.acl.default=}
      echo "default_acl ${acl%%,,*}"
      ;;
    *SCHILY.acl.access=*) ;;
    *) echo "default_acl unreadable" ;;
    esac
    ;;
  esac
fi
