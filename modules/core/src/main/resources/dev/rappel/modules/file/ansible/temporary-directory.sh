# shellcheck shell=sh
# Prints directory $1, or the default for temporary files if $1 is empty, and the attributes of path $2 if it exists.
for directory in "$1" "${TMPDIR-}" "${TEMP-}" "${TMP-}" /tmp /var/tmp; do
  case $directory in /*) ;; *) continue ;; esac
  if [ -d "$directory" ] && [ -w "$directory" ]; then
    printf 'directory=%s\n' "$directory"
    break
  fi
  [ -z "$1" ] || break
done
[ ! -e "$2" ] || stat -c 'status=%u:%g:%s:%a:%U:%G' -- "$2"
