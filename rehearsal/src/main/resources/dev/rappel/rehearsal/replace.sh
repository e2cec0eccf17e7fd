# shellcheck shell=sh
# Replaces the content of the file $1 with standard input and prints its path, if the file has the SHA-256 $2.
# Any other file belongs to the lab's image, which a bundle must not change.
set -eu
[ "$(sha256sum <"$1")" = "$2  -" ] || exit 0
cat >"$1"
printf '%s\n' "$1"
