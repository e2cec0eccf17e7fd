# shellcheck shell=sh
# The host's side of RoundTripIT. $1 is reset, which builds the initial state, or describe, which prints the present one.
unit() {
  printf '[Service]\nRuntimeDirectory=%s\nExecStartPre=/bin/cp %s /run/%s/loaded\nExecStart=/bin/sleep 9999\n' "$1" "$2" "$1"
  printf '[Unit]\nStartLimitIntervalSec=0\n[Install]\nWantedBy=multi-user.target\n'
}

package() {
  mkdir -p "/opt/rt/$1/DEBIAN"
  printf 'Package: %s\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: a test\n%b' "$1" "$2" >"/opt/rt/$1/DEBIAN/control"
  dpkg-deb -b "/opt/rt/$1" >/dev/null
}

build() {
  mkdir -p /opt/rt/rt-cache/DEBIAN /opt/rt/rt-cache/etc /opt/rt/rt-cache/lib/systemd/system /opt/rt/release/bin
  cd /opt/rt/rt-cache || exit
  echo size=1 >etc/rt-cache.conf
  echo /etc/rt-cache.conf >DEBIAN/conffiles
  unit rt-cache /etc/rt-cache.conf >lib/systemd/system/rt-cache.service
  printf '#!/bin/sh\nsystemctl daemon-reload; systemctl start rt-cache\n' >DEBIAN/postinst
  printf '#!/bin/sh\nsystemctl stop rt-cache\n' >DEBIAN/prerm
  printf '#!/bin/sh\nsystemctl daemon-reload\n' >DEBIAN/postrm
  chmod 755 DEBIAN/p*
  package rt-cache ''
  package rt-library ''
  package rt-program 'Depends: rt-library\n'
  echo 2 | tee /opt/rt/release/VERSION >/opt/rt/release/bin/app
  tar -C /opt/rt/release -czf /opt/rt/release.tgz VERSION bin
  unit rt-new /srv/rt/b.conf >/opt/rt/rt-new.service
}

if [ "$1" = reset ]; then
  [ -d /opt/rt ] || build
  {
    systemctl stop 'rt-*'
    systemctl reset-failed
    dpkg --purge rt-program rt-library rt-cache
    userdel rt-user
    groupdel rt-group
  } >/dev/null 2>&1
  rm -rf /srv/rt /var/lib/rappel /etc/systemd/system/rt-* /etc/systemd/system/*.wants/rt-*
  mkdir -p /srv/rt/data /srv/rt/releases/1 /srv/rt/app
  cd /srv/rt || exit
  for file in a.conf b.conf c.conf data/db releases/1/VERSION app/VERSION; do echo "old=$file" >"$file"; done
  ln -s releases/1 current
  unit rt-a /srv/rt/a.conf >/etc/systemd/system/rt-a.service
  unit rt-b /srv/rt/b.conf >/etc/systemd/system/rt-b.service
  systemctl daemon-reload && systemctl start rt-a
  exit
fi

find /srv/rt /etc/systemd/system -path '*/rt*' -printf '%p/mode\t%m\n%p/owner\t%u:%g\n%p\t%y %l' \
  \( -type f -exec sh -c 'cksum <"$1"' sh {} \; -o -printf '\n' \)
dpkg-query -W -f 'package ${Package}\t${db:Status-Status}\n' 'rt-*' 2>/dev/null | grep '[^-]installed$'
for name in rt-a rt-b rt-new rt-cache; do
  ! systemctl is-active -q $name || printf '%s.service\tactive\nloaded by %s\t%s\n' $name $name "$(cksum </run/$name/loaded)"
done
sed -n 's/^\(rt-[^:]*\):/user \1\t/p' /etc/passwd
sed -n 's/^\(rt-group\):/group \1\t/p' /etc/group
