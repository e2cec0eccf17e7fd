# shellcheck shell=sh
# Reports on a changed user. Takes the parameters of restore-attributes.sh; $2 is "shadow" if the change saves the password.
user=$1 subject="user $1" status=reverted
if [ "$2" = shadow ]; then
  forecast touches "$subject" password
  [ ! -f "/var/lib/rappel/account/$user.${rappel_change:-0}" ] || status=applied
  # A change that was killed before it began has saved nothing; a resumed run may have repeated it.
  saved=
  for file in "/var/lib/rappel/account/$user".*; do [ ! -f "$file" ] || saved=yes; done
  [ -n "$saved" ] || report no_backup "$subject"
fi
shift 2
while [ $# -ge 3 ]; do
  forecast touches "$subject" "$1"
  case $(get_attribute "$1") in
  "$2") ;;
  "$3") [ $status = modified ] || status=applied ;;
  *) status=modified ;;
  esac
  shift 3
done
getent passwd "$user" >/dev/null || status=modified
report "$status" "$subject"
