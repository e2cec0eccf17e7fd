# shellcheck shell=sh
# Prints the files that have changed since a time, or whose link has. $1 seconds since the epoch, then the files
need stat
since=$1
shift
for file; do
  [ -e "$file" ] || continue
  changed=$(stat -L -c %Z -- "$file") || exit
  if [ -L "$file" ] && [ "$changed" -lt "$since" ]; then changed=$(stat -c %Z -- "$file") || exit; fi
  [ "$changed" -lt "$since" ] || printf '%s\n' "$file"
done
