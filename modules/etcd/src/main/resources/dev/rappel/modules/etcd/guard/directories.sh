# shellcheck shell=sh
# Describes directories of a member. Prints one line for each of $@: "INODE MOUNT_POINT<tab>REAL_PATH", or "-" if the
# directory does not exist.
for directory; do
  if cd -P -- "$directory"; then
    printf '%s\t%s\n' "$(stat -c '%i %m' .)" "$PWD"
  else
    echo -
  fi
done 2>/dev/null
