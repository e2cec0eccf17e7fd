# The folders among these that hold a member's data. $1 its data folder, $2 its folder for the log; empty for none
if [ -n "$1" ] && [ -d "$1/member" ]; then printf '%s\n' "$1/member"; fi
if [ -n "$2" ]; then
  for f in "$2"/*.wal; do
    if [ -f "$f" ]; then printf '%s\n' "$2"; break; fi
  done
fi
