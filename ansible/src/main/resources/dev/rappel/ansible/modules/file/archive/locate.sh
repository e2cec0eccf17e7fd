# shellcheck shell=sh
# Prints `created` if the path $1 exists. Otherwise prints the format of the archive $2 and what identifies its
# version, or `missing`.
version() { stat -L -c '%d %i %s %y %z' -- "$1"; }
if [ -n "$1" ] && [ -e "$1" ]; then
  echo created
elif [ ! -f "$2" ]; then
  echo missing
elif [ "$(head -c 4 -- "$2" | od -An -tx1)" = ' 50 4b 03 04' ]; then
  echo "zip $(version "$2")"
else
  echo "tar $(version "$2")"
fi
