# shellcheck shell=sh
# Reports on the new or removed user $1. $2 is "shadow" if the change saves the shadow entry. $3 is the previous passwd entry from the
# UID on, or empty if the user is new, and $4 the previous groups. $5 is that entry as the change leaves it, with * for
# a field that is not known in advance, or empty if it removes the user.
subject="user $1"
entry=$(getent passwd "$1") entry=${entry#*:*:}
groups=$(while IFS=: read -r group _ _ members; do
  case ,$members, in *,"$1",*) echo "$group" ;; esac
done </etc/group | sort -u | paste -s -d ,)

is_as_written() {
  for field in 1 2 3 4 5; do
    wanted=$(printf '%s\n' "$1" | cut -d : -f "$field")
    [ "$wanted" = '*' ] || [ "$wanted" = "$(printf '%s\n' "$entry" | cut -d : -f "$field")" ] || return
  done
}

saved=
for file in "/var/lib/rappel/account/$1".*; do [ ! -f "$file" ] || saved=other; done
[ ! -f "/var/lib/rappel/account/$1.${rappel_change:-0}" ] || saved=own
if [ "$entry" = "$3" ] && { [ -z "$3" ] || { [ "$groups" = "$4" ] && [ "$saved" != own ]; }; }; then
  report reverted "$subject"
elif is_as_written "$5"; then
  report applied "$subject"
else
  report modified "$subject"
fi
[ "$2" != shadow ] || [ -n "$saved" ] || report no_backup "$subject"
