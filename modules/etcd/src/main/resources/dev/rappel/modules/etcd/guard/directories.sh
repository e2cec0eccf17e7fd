# shellcheck shell=sh
# Describes directories of a member. Prints one line for each of $@: "INODE MOUNT_POINT<tab>REAL_PATH", or "-" if the
# directory does not exist.
need stat
for directory; do
  if cd -P -- "$directory"; then
    place=$(stat -c '%i %m' .) || exit
    printf '%s\t%s\n' "$place" "$PWD"
  else
    echo -
  fi
done 2>/dev/null
