# shellcheck shell=sh
# Precedes ArchiveScripts.INSPECT and takes its parameters. Prints the user's ID, the mode and owner of the
# destination, and the IDs that tar gives each of the archive's owners on this host.
# include: getent.sh
id_of() {
  entry=$(getent "$1" -- "$2") || entry=::$3
  entry=${entry#*:*:}
  echo "${entry%%:*}"
}
echo "uid $(id -u)"
stat -L -c 'dest %a %u %g' -- "$1" 2> /dev/null
printf '%s' "$4" | while IFS=: read -r user uid group gid; do
  echo "ids:$uid/$gid $(id_of passwd "$user" "$uid") $(id_of group "$group" "$gid")"
done
