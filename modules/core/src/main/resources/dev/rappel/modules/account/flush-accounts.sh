# shellcheck shell=sh
# Flushes /etc when the script ends: the account tools flush their new files, but not the renames.
# include: durable.sh
trap 'flush /etc' EXIT
