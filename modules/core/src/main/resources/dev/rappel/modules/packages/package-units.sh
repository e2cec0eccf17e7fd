# shellcheck shell=sh
# Prints "owns PACKAGE UNIT" for each service that one of the packages ships, and "active UNIT" for each active service.
# $1 the package tool, then installed packages.
package_units() {
  manager=$1
  shift
  [ $# -gt 0 ] || return 0
  for package in "$@"; do
    if [ "$manager" = apt ]; then dpkg-query -L "$package"; else rpm -ql "$package"; fi 2>/dev/null |
      sed -n -e "s|^/.*/systemd/system/\([^/]*\.service\)\$|owns $package \1|p" \
        -e "s|^/etc/\(rc\.d/\)\{0,1\}init\.d/\([^/]*\)\$|owns $package \2.service|p"
  done
  systemctl list-units --type=service --state=active,activating,reloading --plain --full --no-legend --no-pager 2>/dev/null |
    while read -r unit _; do echo "active $unit"; done
}
