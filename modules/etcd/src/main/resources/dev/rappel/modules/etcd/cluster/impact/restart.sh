# shellcheck shell=sh
# Prints when the last start of the unit $1 began and ended, and whether this host can close another process's connections.
systemctl show -p InactiveExitTimestampMonotonic,ActiveEnterTimestampMonotonic -- "$1" 2>/dev/null
if command -v ss >/dev/null && ! grep -qs '^# CONFIG_INET_DIAG_DESTROY ' "/boot/config-$(uname -r)"; then
  echo can_close=yes
fi
