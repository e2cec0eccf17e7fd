# shellcheck shell=sh
# Removes what add-binary.sh installed, which is never a symlink. $1 its path
# include: durable.sh
rm -f -- "$1.rappel-new"
[ -L "$1" ] || { rm -f -- "$1" && flush "$1"; }
