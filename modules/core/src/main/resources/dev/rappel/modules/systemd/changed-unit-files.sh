# shellcheck shell=sh
# Prints the first file that changed since systemd last loaded its units. $@ files and directories to search.
# Every daemon-reload recreates the generator directories, unless they would be empty.
loaded=
for stamp in /run/systemd/generator /run/systemd/generator.late /run/systemd/generator.early /run/rappel/daemon-reload; do
  [ -e "$stamp" ] || continue
  if [ -z "$loaded" ] || [ -n "$(find "$stamp" -maxdepth 0 -newer "$loaded")" ]; then loaded=$stamp; fi
done
if [ -z "$loaded" ]; then
  echo "$1"
else
  find -H "$@" -cnewer "$loaded" -print -quit 2>/dev/null
fi
exit 0
