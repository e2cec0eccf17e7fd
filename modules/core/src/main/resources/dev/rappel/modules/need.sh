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
