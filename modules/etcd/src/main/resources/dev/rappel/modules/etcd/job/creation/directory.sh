# shellcheck shell=sh
# Creates a directory of a new member, or takes over an empty one
# $1: its path; $2: its mode; $3: its owner.
# include: durable.sh
set -e
[ -d "$1" ] || mkdir -m "$2" -- "$1"
if command -v restorecon >/dev/null 2>&1; then restorecon -- "$1"; fi
chmod "$2" -- "$1"
# Last, because the owner marks it as prepared.
chown "$3" -- "$1"
flush "$1"
