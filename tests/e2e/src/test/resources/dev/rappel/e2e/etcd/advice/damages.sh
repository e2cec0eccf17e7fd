# shellcheck shell=sh disable=SC2154 # follows member.sh
# Functions that damage a member, and that do what only a person can.
data=/var/lib/etcd

# A member that cannot start then fails or keeps crashing, as after a boot.
try_start() {
  systemctl reset-failed etcd || :
  systemctl start --no-block etcd || :
}

# etcd writes its database every 100 ms. Without a quorum, a clean stop would take seconds.
halt() { sleep 0.3 && kill_member; }
restore_file() { cp -a --remove-destination "$checkpoint$1" "$1"; }
remove_drop_in() { rm "$dropins/zz-test.conf"; }
overwrite() { dd if=/dev/urandom of="$1" bs="$2" seek="$3" count=1 conv=notrunc status=none; }
own_id() { ctl member list | grep -F ", $(option NAME)," | cut -d , -f 1; }
install_release() { install "/srv/etcd-$1" /usr/local/bin/etcd; }

slow_down_find() {
  printf '%s\n' '#!/bin/sh' 'case $* in *overlay2*) exec sleep 60 ;; esac' 'exec /usr/bin/find "$@"' > /usr/local/bin/find
  chmod +x /usr/local/bin/find
}

# $1 the certificate's name, such as server or peer
expire() {
  openssl x509 -x509toreq -in "$pki/$1.pem" -key "$pki/$1-key.pem" -copy_extensions copy -out /srv/request
  openssl x509 -req -in /srv/request -copy_extensions copy -CA "$pki/ca.pem" -CAkey /srv/ca-key.pem -days -1 -out "$pki/$1.pem"
}

# Signs certificate $1 again, with the extensions that follow instead of its own.
replace_extensions() {
  name=$1
  shift
  printf '%s\n' "$@" > /srv/extensions
  openssl x509 -x509toreq -in "$pki/$name.pem" -key "$pki/$name-key.pem" -copy_extensions copy -out /srv/request
  openssl x509 -req -in /srv/request -copy_extensions copy -extfile /srv/extensions -CA "$pki/ca.pem" -CAkey /srv/ca-key.pem -out "$pki/$name.pem"
}

expire_ca() {
  openssl x509 -in "$pki/ca.pem" -key /srv/ca-key.pem -days -1 -out /srv/ca.pem
  cat /srv/ca.pem > "$pki/ca.pem"
}

write_empty_crl() {
  : > /srv/index
  printf '[own]\ndatabase=/srv/index\ncrlnumber=/srv/number\n' > /srv/ca.cnf
  echo 01 > /srv/number
  openssl ca -config /srv/ca.cnf -name own -md sha256 -gencrl -crldays 9 -cert "$pki/ca.pem" -keyfile /srv/ca-key.pem |
    openssl crl -outform DER -out "$1"
}

restore_alone() {
  mv $data /srv/former
  etcdutl snapshot restore /srv/former/member/snap/db --skip-hash-check --data-dir $data --name "$(option NAME)" \
    --initial-cluster "$(option NAME)=$(option INITIAL_ADVERTISE_PEER_URLS)" --initial-advertise-peer-urls "$(option INITIAL_ADVERTISE_PEER_URLS)"
}

unmount_data() {
  mv $data /srv/disk
  mkdir $data
  echo "/srv/disk $data none bind,noauto" >> /etc/fstab
}

# The disk is where no search for a WAL looks.
unmount_data_unit() {
  rm -rf /var/spool/disk
  mv $data /var/spool/disk
  mkdir $data
  printf '[Mount]\nWhat=/var/spool/disk\nWhere=%s\nType=none\nOptions=bind\n' $data > /etc/systemd/system/var-lib-etcd.mount
  systemctl daemon-reload
}

reject_peers() {
  nft 'add table inet damage; add chain inet damage input { type filter hook input priority 0; }'
  nft 'add rule inet damage input tcp dport 2380 tcp flags == syn drop'
}

raise_alarm() {
  curl -fsS --cacert "$pki/ca.pem" --cert "$pki/server.pem" --key "$pki/server-key.pem" https://127.0.0.1:2379/v3/maintenance/alarm \
    -d "{\"action\": \"ACTIVATE\", \"alarm\": \"$1\", \"memberID\": \"$(env printf %u "0x$(own_id)")\"}"
}

enable_authentication() {
  ctl user add root:lab-only && ctl user grant-role root root && ctl auth enable
}

# Reverts what the checkpoint does not cover.
clean_up() {
  nft delete table inet damage 2> /dev/null || :
  sed -i '\,^/srv/disk,d' /etc/fstab
  systemctl start ssh
  [ ! -e /srv/etcd.service ] || mv /srv/etcd.service /etc/systemd/system/
  systemctl enable -q etcd
  rm -rf /etc/systemd/system/var-lib-etcd.mount $data.* /usr/local/bin/find
}
