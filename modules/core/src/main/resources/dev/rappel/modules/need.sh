# shellcheck shell=sh
# Exits with 127 unless all of these programs are installed.
need() {
  for needed; do
    command -v "$needed" >/dev/null || {
      echo "$needed is not installed" >&2
      exit 127
    }
  done
}

# Runs a command whose status 1 means "no". Exits on any other error, such as a signal.
yes_or_no() {
  "$@" || {
    set -- $?
    [ "$1" = 1 ] || exit "$1"
    return 1
  }
}
