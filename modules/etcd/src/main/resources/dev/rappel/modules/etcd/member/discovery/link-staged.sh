# shellcheck shell=sh
# Creates the directory $2 for a staged release, and makes $1 a symlink to it.
# include: ./staging.sh
if [ "$(readlink -- "$1")" != "$2" ]; then
  remove_release "$1" || { echo "$1 holds other files than a staged release; move them away" && exit 1; }
  # The link comes first, so that a clean-up finds whatever an interrupted run leaves.
  mkdir -p -- "${1%/*}" && ln -s -- "$2" "$1" || exit
fi
flush "$1" && mkdir -p -- "$2" && flush "$2"
