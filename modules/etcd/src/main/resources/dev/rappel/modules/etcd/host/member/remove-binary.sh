# shellcheck shell=sh
# Removes what add-binary.sh installed, which is never a symlink. $1 its path
rm -f -- "$1.rappel-new"
[ -L "$1" ] || rm -f -- "$1"
