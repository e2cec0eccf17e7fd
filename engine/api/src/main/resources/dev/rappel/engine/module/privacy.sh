# shellcheck shell=sh
# is_private PATH: whether the mode of a file, or of a directory above it, keeps other users from reading it.
is_private() {
  if [ -L "$1" ] || [ "${1#/}" = "$1" ]; then set -- "$(readlink -m -- "$1")"; fi
  while [ -n "${1%/*}" ]; do set -- "${1%/*}" "$@"; done
  [ -n "$(find -H "$@" -maxdepth 0 \( -type d ! -perm -001 -o -type f ! -perm -004 \) -print -quit 2>/dev/null)" ]
}
