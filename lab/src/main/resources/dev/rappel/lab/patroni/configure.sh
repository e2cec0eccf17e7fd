# shellcheck shell=sh
# Configures a new, stopped member. There are no passwords: the lab's network is trusted.
# $1 its name, $2 its address, $3 http or https, $4 etcd's client addresses, separated by commas
set -e
systemctl stop patroni
systemctl -q enable patroni
rm -rf /var/lib/postgresql/data /etc/patroni/pki
tls=
if [ "$3" = https ]; then
  install -d /etc/patroni/pki
  install -o postgres -m 600 /etc/etcd/pki/ca.pem /etc/etcd/pki/server.pem /etc/etcd/pki/server-key.pem /etc/patroni/pki
  tls='
  cacert: /etc/patroni/pki/ca.pem
  cert: /etc/patroni/pki/server.pem
  key: /etc/patroni/pki/server-key.pem'
fi
cat >/etc/patroni/config.yml <<EOF
scope: pg
name: $1
restapi:
  listen: $2:8008
  connect_address: $2:8008
etcd3:
  hosts: $4
  protocol: $3$tls
bootstrap:
  dcs:
    postgresql:
      use_pg_rewind: true
      pg_hba:
        - local all all trust
        - host all all samenet trust
        - host replication all samenet trust
  initdb: [data-checksums, no-sync]
postgresql:
  listen: $2:5432
  connect_address: $2:5432
  data_dir: /var/lib/postgresql/data
  bin_dir: $(echo /usr/lib/postgresql/*/bin)
  basebackup: {checkpoint: fast}
  authentication:
    superuser: {username: postgres}
    replication: {username: replicator}
EOF
