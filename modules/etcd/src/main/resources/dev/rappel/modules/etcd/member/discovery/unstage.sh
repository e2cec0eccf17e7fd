# shellcheck shell=sh
# Removes the staged binaries in $1, and that directory unless it holds anything else.
# include: ./staging.sh
remove_release "$1" || echo "rappel-undo kept $1"
