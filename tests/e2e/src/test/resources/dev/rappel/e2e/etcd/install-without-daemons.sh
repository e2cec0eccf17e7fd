# shellcheck shell=sh
# Installs those of the packages that this machine lacks. Their daemons start neither now nor at boot.
# $@ packages, each with a command of its name, and perhaps a service
set -e
PATH=$PATH:/usr/sbin:/sbin
for package; do
  shift
  command -v "$package" >/dev/null || set -- "$@" "$package"
done
[ $# -gt 0 ] || exit 0

policy=/usr/sbin/policy-rc.d
if [ ! -e "$policy" ]; then
  trap 'rm -f "$policy"' EXIT
  printf '#!/bin/sh\nexit 101\n' >"$policy"
  chmod 755 "$policy"
fi
apt-get -qq update
DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=120 --no-install-recommends install "$@"
for package; do
  if [ -e "/etc/init.d/$package" ]; then
    update-rc.d "$package" disable
    # The machine's own policy may have allowed the start.
    service "$package" stop
  fi
done
