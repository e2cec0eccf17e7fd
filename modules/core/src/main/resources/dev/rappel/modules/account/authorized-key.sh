# shellcheck shell=sh
# Locates the authorized keys of the user $1; $2 is the file, or nothing for the default.
# include: getent.sh
entry=$(getent passwd "$1") || exit 0
IFS=: read -r _ _ uid gid _ home _ <<END
$entry
END
file=${2:-${home%/}/.ssh/authorized_keys}
printf 'uid=%s\ngid=%s\nfile=%s\n' "$uid" "$gid" "$file"
echo "group=$(id -gn "$1" 2>/dev/null)"
[ ! -d "$home" ] || echo home=yes
# The user could have planted a link, to make root write elsewhere.
if [ -L "$file" ] || { [ -L "${file%/*}" ] && [ "$(stat -c %u "${file%/*}")" != 0 ]; }; then echo link=yes; fi
