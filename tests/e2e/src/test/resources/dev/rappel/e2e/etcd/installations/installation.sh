# shellcheck shell=sh
# Builds generated installations from the binaries and certificates that the lab has installed.
set -eu
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
units=/etc/systemd/system

remove_all() {
  systemctl kill -s KILL 'etcd*' 'kv*' 2>/dev/null || :
  systemctl stop 'etcd*' 'kv*'
  systemctl reset-failed
  sed -n 's,^[^ ]* \(/srv/gen/[^ ]*\) .*,\1,p' /proc/mounts | xargs -r umount
  [ ! -e /etc/fstab ] || sed -i '\,/srv/gen/,d' /etc/fstab
  if [ -e /var/lib/dpkg/info/generated-etcd.list ]; then dpkg --force-hold --purge generated-etcd > /dev/null; fi
  rm -rf /srv/gen /tmp/gen-* /var/lib/rappel $units/etcd* $units/kv* $units/*.wants/etcd* $units/*.wants/kv* \
    /usr/lib/systemd/system/etcd.service /run/systemd/system/etcd* /run/systemd/system/kv* /usr/local/bin/etcd*.3.*
  systemctl daemon-reload
}

# Takes over from the lab's own member.
begin() {
  systemctl kill -s KILL etcd
  systemctl stop etcd
  mkdir -p /srv/gen/release
  cp /usr/local/bin/etcd* /srv/gen/release
  cp -a /etc/etcd/pki /srv/gen/pki
  rm -rf /var/lib/etcd/* $units/etcd.service $units/*.wants/etcd.service
  mount --make-rshared /run # as on a real host; credentials need it
}

copy_release() { [ -d "$1" ] || cp -a /srv/gen/release "$1"; }

own_by_package() {
  if [ ! -e /var/lib/dpkg/info/generated-etcd.list ]; then
    mkdir -p /srv/gen/package/DEBIAN
    printf '%s\n' 'Package: generated-etcd' 'Version: 1' 'Architecture: all' 'Maintainer: none' 'Description: etcd' \
      > /srv/gen/package/DEBIAN/control
    dpkg-deb -b /srv/gen/package /srv/gen/package.deb > /dev/null
    dpkg -i /srv/gen/package.deb > /dev/null
  fi
  printf '%s\n' "$@" >> /var/lib/dpkg/info/generated-etcd.list
}

# $1 its directory, $2 the kind of its binaries and $3 their directory, $4 the kind of its data and $5 that directory
prepare_member() {
  install -d -o etcd -g etcd "$1" "$1/work"
  case $2 in
  linked)
    version=etcd-v$(/srv/gen/release/etcd --version | sed -n '1s/.* //p')
    copy_release "$1/$version"
    ln -sfn "$version" "$3"
    ;;
  package) copy_release "$3" && own_by_package "$3"/etcd* ;;
  *) copy_release "$3" ;;
  esac
  [ ! -e "$5" ] || return 0
  case $4 in
  linked) install -d -m 700 -o etcd -g etcd "$1/target" && ln -s target "$5" ;;
  mounted)
    install -d -m 700 -o etcd -g etcd "$1/disk" "$5"
    echo "$1/disk $5 none bind 0 0" >> /etc/fstab
    mount "$5"
    ;;
  *) install -d -m 700 -o etcd -g etcd "$5" ;;
  esac
}

# $1 the trait's value
add_default_unit() {
  case $1 in beside-*) ;; *) return 0 ;; esac
  printf '%s\n' '[Service]' Type=notify Environment=ETCD_DATA_DIR=/var/lib/etcd/default ExecStart=/usr/local/bin/etcd \
    '[Install]' WantedBy=multi-user.target > /usr/lib/systemd/system/etcd.service
  [ "$1" = beside-unused ] || ln -sf /dev/null $units/etcd.service
}

# $1 the kind of neighbour, $2 the directory of its binary, $3 the member's client URL
add_neighbour() {
  case $1 in
  other-cluster)
    arguments='--name events --data-dir /srv/gen/events --listen-client-urls http://127.0.0.1:2383'
    arguments="$arguments --advertise-client-urls http://127.0.0.1:2383 --listen-peer-urls http://127.0.0.1:2382"
    arguments="$arguments --initial-advertise-peer-urls http://127.0.0.1:2382 --initial-cluster events=http://127.0.0.1:2382"
    ;;
  gateway) arguments="gateway start --listen-addr 127.0.0.1:23790 --endpoints ${3#*//}" ;;
  proxy) arguments="grpc-proxy start --listen-addr 127.0.0.1:23790 --endpoints ${3#*//} --data-dir /srv/gen/proxy" ;;
  *) return 0 ;;
  esac
  copy_release "$2"
  printf '%s\n' '[Service]' "ExecStart=$2/etcd $arguments" '[Install]' WantedBy=multi-user.target > $units/etcd-neighbour.service
  systemctl enable -q --now etcd-neighbour
}

# $1 a client URL, $2… the arguments of etcdctl
ask() {
  url=$1
  shift
  case $url in https:*) set -- --cacert /srv/gen/pki/ca.pem --cert /srv/gen/pki/server.pem --key /srv/gen/pki/server-key.pem "$@" ;; esac
  /srv/gen/release/etcdctl --endpoints "$url" --dial-timeout 30s --command-timeout 30s "$@"
}

# $1 a client URL, $2 a field of its status
status_field() { ask "$1" endpoint status -w json | sed "s/.*\"$2\":\"\([^\"]*\)\".*/\1/"; }

# $1 a client URL. Waits until the member has a key, and the cluster has the version of the release.
await_serving() {
  ask "$1" put kept yes > /dev/null || ask "$1" put kept yes > /dev/null
  minor=$(status_field "$1" version)
  for _ in $(seq 300); do
    case $(curl -sk --cert /srv/gen/pki/server.pem --key /srv/gen/pki/server-key.pem "$1/version") in
    *"\"etcdcluster\":\"${minor%.*}."*) return 0 ;;
    esac
    sleep 0.1
  done
  return 1
}

# $1 its path, $2 its content in base64
put_file() {
  mkdir -p "${1%/*}"
  printf %s "$2" | base64 -d > "$1"
  case $1 in *.sh) chmod 755 "$1" ;; esac
}
