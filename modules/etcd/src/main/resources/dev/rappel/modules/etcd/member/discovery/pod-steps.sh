# shellcheck shell=sh disable=SC2154 # locate_manifest sets manifest
# Functions of the steps that change a static pod.

# Prints each argument as a line, and exits.
fail() {
  printf '%s\n' "$@"
  exit 1
}

# Prints the seconds since boot.
now() {
  read -r up _ < /proc/uptime
  echo "${up%.*}"
}

# Sets the variables of locate_manifest and, if there is a manifest, those of find_pod.
find_manifest() {
  locate_manifest
  [ -n "$manifest" ] || return 0
  find_pod
  ignore_replaced_process
}
