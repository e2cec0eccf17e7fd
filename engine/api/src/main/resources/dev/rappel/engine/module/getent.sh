# shellcheck shell=sh
# Reads accounts from /etc on a host without getent. Supports only "passwd [--] KEY" and "group [--] KEY".
command -v getent >/dev/null || getent() (
  for key; do :; done
  while IFS=: read -r name password number rest; do
    case $key in "$name" | "$number") printf '%s\n' "$name:$password:$number:$rest" && exit ;; esac
  done <"/etc/$1"
  exit 2
)
