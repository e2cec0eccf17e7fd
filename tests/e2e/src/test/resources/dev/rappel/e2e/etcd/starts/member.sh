# shellcheck shell=sh
# Functions that break, examine and reset a lab's member without Rappel. $1 the commands to run with them
set -e
PATH=/opt/rappel-lab:/usr/local/bin:$PATH
checkpoint=/var/checkpoint
dropins=/etc/systemd/system/etcd.service.d
pki=/etc/etcd/pki
pod_pki=/etc/kubernetes/pki/etcd

ctl() {
  if [ -f $pki/ca.pem ]; then
    set -- --endpoints=https://127.0.0.1:2379 --cacert=$pki/ca.pem --cert=$pki/server.pem --key=$pki/server-key.pem "$@"
  elif [ -f $pod_pki/ca.crt ]; then
    set -- --endpoints=https://127.0.0.1:2379 --cacert=$pod_pki/ca.crt --cert=$pod_pki/server.crt --key=$pod_pki/server.key "$@"
  fi
  etcdctl --command-timeout=3s "$@"
}

retry() {
  deadline=$(($(date +%s) + 50))
  until "$@"; do
    [ "$(date +%s)" -lt $deadline ] || { echo "timed out: $*" && log | tail -n 12 && exit 1; }
    sleep 0.3
  done
}

# Unlike !, this fails the script under set -e.
not() { if "$@"; then echo "succeeded: $*" && return 1; fi; }

# Changes

option() { sed -n "s/^ETCD_$1=//p" /etc/etcd.env; }
set_option() { sed -i "/^ETCD_$1=/d" /etc/etcd.env && echo "ETCD_$1=$2" >> /etc/etcd.env; }
put() { retry ctl put "$1" yes; }
stop() { systemctl stop etcd; }
start() { systemctl reset-failed etcd && systemctl start etcd; }
take_port() { systemd-run -q --collect --unit port-holder systemd-socket-activate --accept -l "$1" true; }
release_port() { systemctl stop 'port-holder*'; }

drop_in() {
  mkdir -p $dropins
  printf '%s\n' '[Service]' "$@" > $dropins/zz-test.conf
  systemctl daemon-reload
}

run_as_nobody() {
  stop
  chown -R nobody /var/lib/etcd /etc/etcd
  drop_in User=nobody
  start
}

require_empty_disk() {
  install -d -m 700 -o "$(stat -c %U /var/lib/etcd)" /srv/disk
  drop_in '[Unit]' RequiresMountsFor=/var/lib/etcd
}

add_mount_unit() {
  printf '%s\n' '[Mount]' What=/srv/disk Where=/var/lib/etcd Type=none Options=bind > /etc/systemd/system/var-lib-etcd.mount
  systemctl daemon-reload
}

# Stops the member, and moves its data to a file system that /etc/fstab does not list. $@ the arguments of mount
mount_data() {
  stop
  mv /var/lib/etcd/member /srv/member
  mount "$@" /var/lib/etcd
  mv /srv/member /var/lib/etcd/
}

# Signs the peer certificate again. $1 the CA's path without .pem, $2 the days for which it is valid
sign_peer_certificate() {
  openssl x509 -x509toreq -in $pki/peer.pem -key $pki/peer-key.pem -copy_extensions copy -out /srv/peer.csr
  openssl x509 -req -in /srv/peer.csr -copy_extensions copy -CA "$1.pem" -CAkey "$1-key.pem" -days "$2" -out $pki/peer.pem
  # A member that its peers reject never becomes ready, and systemd would wait 90 seconds for that.
  drop_in TimeoutStartSec=10
}

# $1 the CA's path without .pem
create_ca() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=other -keyout "$1-key.pem" -out "$1.pem"
}

# Gives the pod the startup probe of older kubeadm releases, with a shorter period.
use_health_as_startup_probe() {
  old=$(pgrep -x etcd)
  cd /etc/kubernetes/manifests
  sed -E '/startupProbe/,$ { s,/readyz,/health?serializable=false,; s/(periodSeconds|initialDelaySeconds):.*/\1: 1/; }' etcd.yaml > .new
  mv .new etcd.yaml
  retry test ! -d "/proc/$old"
  put kept
  # The alarm must not precede the first successful probe.
  sleep 3
}

raise_pod_nospace() {
  curl -fsS --cacert $pod_pki/ca.crt --cert $pod_pki/server.crt --key $pod_pki/server.key \
    https://127.0.0.1:2379/v3/maintenance/alarm -d '{"action": "ACTIVATE", "alarm": "NOSPACE", "memberID": "1"}'
}

# Observations

mark_log() { date +@%s.%6N > /var/lib/log-start; }
log() { journalctl -q -o cat -u etcd --since "$(cat /var/lib/log-start)"; }
has_logged() { log | grep -E -m 1 "$1"; }
logs() { retry has_logged "$1"; }
exits_with() { logs "$1" && logs 'Main process exited' && retry not systemctl is-active -q etcd; }
serves() { [ "$(retry ctl get "$1" --print-value-only)" = yes ]; }
serves_without() { retry ctl get "$1" && not serves "$1"; }
lists_members() { [ "$(retry ctl member list | grep -c ', started, ')" = "$1" ]; }
accepts_empty_password() { curl -fsS http://127.0.0.1:2379/v3/auth/authenticate -d "{\"name\": \"$1\"}"; }

is_killed_by_kubelet() {
  process=$(retry pgrep -x etcd)
  retry test ! -d "/proc/$process"
  grep -l 'serving /health false due to an alarm' /var/log/pods/*etcd*/etcd/*.log | xargs grep -q 'received signal'
}

# Checkpoints

kill_member() { systemctl kill -s KILL etcd || :; stop; }

save_checkpoint() {
  rm -rf $checkpoint
  mkdir $checkpoint
  cp -a --parents --sparse=always /var/lib/etcd /etc/etcd* $checkpoint
  cp -a --parents --link /usr/local/bin/etcd* $checkpoint
}

restore_checkpoint() {
  release_port
  if mountpoint -q /var/lib/etcd; then umount /var/lib/etcd; fi
  sed -i '\,^/srv/disk ,d' /etc/fstab
  rm -f /etc/systemd/system/var-lib-etcd.mount
  rm -rf /var/lib/etcd /var/lib/rappel /etc/etcd* /usr/local/bin/etcd* /srv/* $dropins
  cp -a $checkpoint/var/lib/etcd /var/lib/
  cp -a $checkpoint/etc/* /etc/
  ln $checkpoint/usr/local/bin/* /usr/local/bin/
  systemctl daemon-reload
  systemctl reset-failed
}

eval "$1"
