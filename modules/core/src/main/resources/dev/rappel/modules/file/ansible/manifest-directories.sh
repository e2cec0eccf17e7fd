# shellcheck shell=sh
# Prints the directories of static pod manifests, as configured and with links resolved, separated by tabs.
printf manifest_directories=
manifest_directories 2>/dev/null | while IFS= read -r directory; do
  [ ! -d "$directory" ] || printf '%s\t%s\t' "${directory%/}" "$(cd -P -- "$directory" 2>/dev/null && pwd)"
done
echo
