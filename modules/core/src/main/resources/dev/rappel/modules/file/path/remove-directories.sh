# shellcheck shell=sh
# Removes the given directories, deepest first. Stops at one that is not empty.
# include: durable.sh
for directory do
  if [ -e "$directory" ] || [ -L "$directory" ]; then
    rmdir -- "$directory" 2>/dev/null || { report kept "$directory"; exit 0; }
    flush "$directory"
  fi
done
