# shellcheck shell=sh
# The host's side of RoundTripIT. $1 is reset, which builds the initial state, or describe, which prints the present one.
# $2 is the host's kind of packages: deb or rpm.
family=$2

# Prints the files that the service $1 reads. Each service notes their checksum when it starts.
inputs() {
  case $1 in
  rt-a) echo /srv/rt/a.conf ;;
  rt-b | rt-new | rt-own) echo /srv/rt/b.conf ;;
  rt-tls) echo /srv/rt/tls.crt /srv/rt/tls.key ;;
  nginx) echo /srv/rt/site.conf ;;
  rt-cache) echo /etc/rt-cache.conf ;;
  rt-db) echo /etc/rt-db.conf /usr/share/rt-db/version /etc/systemd/system/rt-db.service.d/rt.conf ;;
  esac
}

# Prints the unit file of the service $1, with the further settings $2.
unit() {
  printf '[Service]\nRuntimeDirectory=%s\n%b' "$1" "$2"
  printf 'ExecStartPre=+/bin/sh -c "cat %s | cksum >/run/%s/loaded"\nExecStart=/bin/sleep 9999\n' "$(inputs "$1")" "$1"
  printf '[Unit]\nStartLimitIntervalSec=0\n[Install]\nWantedBy=multi-user.target\n'
}

# Builds the package $1 in the version $2, which needs $3 as a deb and $4 as an rpm. $5 is what its script does to its
# service after an installation. The rpm's other scripts are those of systemd's macros.
package() (
  root=/opt/rt/build/$1-$2
  mkdir -p "$root/usr/share/$1" && cd "$root" || exit
  echo "$2" >"usr/share/$1/version"
  if [ -n "$5" ]; then
    mkdir -p etc usr/lib/systemd/system
    echo "default=$2" >"etc/$1.conf"
    unit "$1" >"usr/lib/systemd/system/$1.service"
  fi
  if [ "$family" = deb ]; then
    mkdir DEBIAN
    printf 'Package: %s\nVersion: %s-1\nArchitecture: all\nMaintainer: none\nDescription: a test\n%s' "$1" "$2" "${3:+Depends: $3
}" >DEBIAN/control
    if [ -n "$5" ]; then
      echo "/etc/$1.conf" >DEBIAN/conffiles
      printf '#!/bin/sh\nsystemctl daemon-reload; %s\n' "$5" >DEBIAN/postinst
      printf '#!/bin/sh\nsystemctl daemon-reload\n' >DEBIAN/postrm
      # rt-cache leaves its service running, as careless packages do.
      # shellcheck disable=SC2016
      [ "$1" = rt-cache ] || printf '#!/bin/sh\n[ "$1" != remove ] || systemctl stop %s\n' "$1" >DEBIAN/prerm
      chmod 755 DEBIAN/p*
    fi
    dpkg-deb -b . "/opt/rt/repo/$1-$2.deb" >/dev/null && cd /opt/rt/repo || exit
    { dpkg-deb -f "$1-$2.deb"; printf 'Filename: ./%s\nSize: %s\nSHA256: %.64s\n\n' "$1-$2.deb" \
      "$(stat -c %s "$1-$2.deb")" "$(sha256sum "$1-$2.deb")"; } >>Packages
    exit
  fi
  {
    printf 'Name: %s\nVersion: %s\nRelease: 1\nSummary: a test\nLicense: MIT\nBuildArch: noarch\n%s\n' "$1" "$2" "$4"
    printf '%%description\na test\n%%install\ncp -a %s/. %%{buildroot}\n%%files\n/usr/share/%s\n' "$root" "$1"
    # shellcheck disable=SC2016
    [ -z "$5" ] || printf '%s\n' "%config(noreplace) /etc/$1.conf" "/usr/lib/systemd/system/$1.service" \
      %post "systemctl daemon-reload; $5" %preun '[ $1 != 0 ] || systemctl -q disable --now %{name}' \
      %postun 'systemctl daemon-reload; [ $1 = 0 ] || systemctl try-restart %{name}'
  } >../spec
  rpmbuild --quiet -bb --define '_rpmdir /opt/rt/repo' --define '_rpmfilename %%{NAME}-%%{VERSION}.rpm' ../spec >/dev/null
)

build() {
  mkdir -p /opt/rt/repo /opt/rt/release/bin
  if [ "$family" = rpm ]; then
    apt-get -qq update && apt-get -qq -y --no-install-recommends install dnf rpm createrepo-c >/dev/null || exit
    mv /var/lib/dpkg/status /var/lib/dpkg/status.aside
    mkdir -p /etc/rpm /etc/yum.repos.d /etc/dnf/vars
    echo '%_dbpath /var/lib/rpm' >/etc/rpm/macros
    echo 9 >/etc/dnf/vars/releasever
    printf '[main]\ngpgcheck=0\nplugins=0\n' >/etc/dnf/dnf.conf
    printf '[rt]\nname=rt\nbaseurl=file:///opt/rt/repo\n' >/etc/yum.repos.d/rt.repo
    package base 1 '' 'Provides: /bin/sh'
  fi
  package rt-cache 1 '' '' 'systemctl start rt-cache'
  package rt-library 1
  package rt-program 1 rt-library 'Requires: /usr/share/rt-library/version'
  package rt-plugin 1 'rt-db (>= 3)' 'Requires: rt-db >= 3'
  for version in 1 2 3; do package rt-db $version '' '' :; done
  if [ "$family" = rpm ]; then
    createrepo_c -q /opt/rt/repo && rpm -i /opt/rt/repo/base-1.rpm || exit
  else
    rm -rf /etc/apt/sources.list.d/*
    echo 'deb [trusted=yes] file:/opt/rt/repo ./' >/etc/apt/sources.list
    apt-get -qq update || exit
  fi
  echo 2 | tee /opt/rt/release/VERSION >/opt/rt/release/bin/app
  tar -C /opt/rt/release -czf /opt/rt/release.tgz VERSION bin
  printf '#!/bin/sh\ncksum </srv/rt/site.conf >/run/nginx/loaded\n' >/usr/local/bin/nginx
  chmod 755 /usr/local/bin/nginx
  unit nginx 'ExecReload=/usr/local/bin/nginx -s reload\n' >/etc/systemd/system/nginx.service
  unit rt-new >/opt/rt/rt-new.service
  unit rt-own 'User=rt-user\n' >/opt/rt/rt-own.service
}

packages() {
  if [ "$family" = rpm ]; then
    rpm -qa --qf 'package %{NAME}\t%{VERSION}\n' 'rt-*'
  else
    dpkg-query -W -f '${db:Status-Status} package ${Package}\t${Version}\n' 'rt-*' 2>/dev/null | sed -n 's/^installed //p'
  fi
}

# Leaves version 2 of rt-db as the only package.
reset_packages() {
  if [ "$family" = rpm ]; then
    [ "$(packages)" != "$(printf 'package rt-db\t2')" ] || return 0
    rpm -qa 'rt-*' | xargs -r rpm -e --noscripts
    rpm -i --noscripts /opt/rt/repo/rt-db-2.rpm
  else
    [ "$(dpkg --get-selections 'rt-*' | xargs)$(cat /usr/share/rt-db/version)" != 'rt-db install2' ] || return 0
    apt-mark showhold | xargs -r apt-mark unhold
    dpkg --purge rt-program rt-library rt-cache rt-plugin rt-db
    dpkg -i /opt/rt/repo/rt-db-2.deb
  fi
}

reset() {
  [ -d /opt/rt ] || build
  {
    systemctl stop 'rt-*' nginx
    systemctl reset-failed
    reset_packages
    for name in rt-user rt-old rt-kurt; do userdel $name; done
    for name in rt-user rt-old rt-kurt rt-group; do groupdel $name; done
  } >/dev/null 2>&1
  rm -rf /srv/rt /var/lib/rappel /etc/systemd/system/rt-* /etc/systemd/system/*.wants/rt-* /etc/rt-*.conf.*
  groupadd -g 4000 rt-old
  # shellcheck disable=SC2016 # a hash
  useradd -M -u 4001 -s /bin/sh -p '$1$salt$hash' rt-kurt
  mkdir -p /srv/rt/data /srv/rt/releases/1 /srv/rt/app
  cd /srv/rt || exit
  for file in a.conf b.conf c.conf d.conf e.conf site.conf data/db releases/1/VERSION app/VERSION /etc/rt-db.conf; do echo "old=$file" >"$file"; done
  echo pair=1 >tls.crt
  printf 'pair=1\n-----BEGIN PRIVATE KEY-----\n' >tls.key
  ln -s releases/1 current
  unit rt-a >/etc/systemd/system/rt-a.service
  unit rt-b >/etc/systemd/system/rt-b.service
  unit rt-tls 'ExecStartPre=/bin/grep -qxf /srv/rt/tls.crt /srv/rt/tls.key\n' >/etc/systemd/system/rt-tls.service
  printf '[Socket]\nListenStream=7100\n' >/etc/systemd/system/rt-echo.socket
  printf '[Service]\nExecStart=/bin/sleep 9999\n' >/etc/systemd/system/rt-echo.service
  ln -s /usr/lib/systemd/system/rt-db.service /etc/systemd/system/multi-user.target.wants/
  systemctl daemon-reload && systemctl start rt-a rt-tls rt-db rt-echo.socket nginx
}

# Prints lines "KEY<tab>VALUE". A key begins with the subject as a plan names it, or with a question mark and a kind.
describe() {
  set -- /srv/rt /etc/rt-db.conf /etc/systemd/system/rt-*
  find "$@" -printf '%p/mode\t%m\n%p/owner\t%u:%g\n' ! -type f -printf '%p\t%y %l\n' 2>/dev/null
  find "$@" -type f -exec cksum {} + 2>/dev/null | while read -r sum _ file; do printf '%s\tf %s\n' "$file" "$sum"; done
  find /srv/rt -type l | while read -r link; do
    if [ -f "$link" ] || [ -f "$link/VERSION" ]; then printf '?usable %s\tyes\n' "$link"; else printf '?usable %s\tno\n' "$link"; fi
  done
  packages
  [ "$family" = rpm ] || dpkg --get-selections 'rt-*' | sed -n 's|^\([^[:space:]]*\).*hold$|package \1/held\tyes|p'
  for name in rt-a rt-b rt-new rt-own rt-tls rt-cache rt-db nginx; do
    [ ! -L /etc/systemd/system/multi-user.target.wants/$name.service ] || printf '%s.service/enabled\tyes\n' $name
    [ -f /run/$name/loaded ] || continue
    # shellcheck disable=SC2046,SC2002 # several files
    printf '%s\t%s\n' $name.service active "?loaded $name.service" "$(cat /run/$name/loaded)" \
      "?disk $name.service" "$(cat $(inputs $name) 2>/dev/null | cksum)" \
      "?invocation $name.service" "$(readlink /run/systemd/units/invocation:$name.service)"
  done
  printf 'rt-echo.socket\t%s\n' "$(ss -Hltn | grep -o ':710[0-9]' | xargs)"
  printf '?invocation rt-echo.socket\t%s\n' "$(systemctl show -p InvocationID rt-echo.socket)"
  grep ^rt- /etc/passwd | while IFS=: read -r name _ uid gid comment _ shell; do
    printf 'user %s\t%s\n' "$name" "$uid:$gid" "$name/comment" "=$comment" "$name/shell" "$shell" \
      "$name/groups" "$(id -Gn "$name")" "$name/password" "$(getent shadow "$name" | cut -d : -f 2,5)"
  done
  grep ^rt- /etc/group | while IFS=: read -r name _ gid _; do printf 'group %s\t%s\n' "$name" "$gid"; done
}

case $1 in
reset) reset ;;
describe) describe ;;
esac
