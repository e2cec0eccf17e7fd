# shellcheck shell=sh
# $1 is the operation; its parameters are listed at each one.
operation=$1
shift
command -v sysctl > /dev/null || { echo 'sysctl is not installed' >&2; exit 127; }
case $operation in
read) # names; also reports whether the first one can be set
  for name in "$@"; do
    value=$(sysctl -n -- "$name" 2>/dev/null) && printf '%s=%s\n' "$name" "$(printf %s "$value" | tr '\n' ' ')"
  done
  case ${1%%/*} in *.*) path=$(printf %s "$1" | tr ./ /.) ;; *) path=$1 ;; esac
  [ -w "/proc/sys/$path" ] || echo read-only
  exit 0
  ;;
apply) # arguments of sysctl, which can exit with status 0 after it has failed to set a value
  errors=$(sysctl "$@" 2>&1 > /dev/null)
  status=$?
  [ -z "$errors" ] || printf '%s\n' "$errors" >&2
  case $errors in *'setting key'*': Invalid argument'* | *'setting key'*': Read-only file system'*) exit 1 ;; esac
  exit $status
  ;;
restore) # name, value
  [ "$(sysctl -n -- "$1" | tr -s '\t\n ' ' ')" = "$2 " ] || sysctl -q -w -- "$1=$2"
  ;;
esac
