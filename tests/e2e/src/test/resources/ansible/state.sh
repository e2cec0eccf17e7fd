# shellcheck shell=sh
# Prints the files, accounts, packages and units of a host, in a form that does not depend on its name.
export LC_ALL=C
find /srv/differential -printf '%p %y %m %u:%g %l\n' | sort
find /srv/differential -type f -size -64k -exec grep -I -H '' {} + | sort -s -t: -k1,1
find /srv/differential -type f -exec sha256sum {} + | sort -k2
getent passwd
getent group
dpkg-query -W
apt-mark showmanual
systemctl list-unit-files --no-legend --type=service
systemctl list-units --no-legend --plain --type=service --state=running | cut -d' ' -f1 | grep -v '^user@'
