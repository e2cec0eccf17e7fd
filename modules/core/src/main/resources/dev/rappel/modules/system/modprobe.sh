# shellcheck shell=sh
# Prints whether the kernel module $1 is loaded and whether it exists, then the boot configuration files that mention it.
command -v modprobe > /dev/null || { echo 'modprobe is not installed' >&2; exit 127; }
echo "me=$(id -u)"
if grep -qs "^$(printf %s "$1" | tr - _) " /proc/modules || grep -qs "/$1\.ko\$" "/lib/modules/$(uname -r)/modules.builtin"; then
  echo loaded=yes
elif modprobe -n "$1" > /dev/null 2>&1; then
  echo exists=yes
fi
grep -lsF -e "$1" /etc/modules-load.d/* /etc/modprobe.d/*
exit 0
