# shellcheck shell=sh
# Prints directory $1, or the default for temporary files if $1 is empty, and whether the path $2 exists.
for directory in "$1" "${TMPDIR-}" "${TEMP-}" "${TMP-}" /tmp /var/tmp; do
  case $directory in /*) ;; *) continue ;; esac
  if [ -d "$directory" ] && [ -w "$directory" ]; then
    printf 'directory=%s\n' "$directory"
    break
  fi
  [ -z "$1" ] || break
done
[ ! -e "$2" ] || echo exists=1
