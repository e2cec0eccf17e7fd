# shellcheck shell=sh disable=SC2154
# Notes the fingerprint of the staged file $1 as the new content of $2, if back-up.sh was told that it is pending.
if search "$2" && [ -f "$backup.written" ]; then
  identify "$1"
  printf %s "$fingerprint" >"$backup.written" && flush "$backup.written"
fi
