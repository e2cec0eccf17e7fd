# shellcheck shell=sh
# Prints the canonical form of each parameter, as NUL-terminated fields in base64.
printf '%s\0' "$@" | xargs -0 realpath -mz -- | base64
