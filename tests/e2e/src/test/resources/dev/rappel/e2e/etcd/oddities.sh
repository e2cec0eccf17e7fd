# shellcheck shell=sh
# Gives a lab's member an oddity, or examines it with etcdctl alone. $1 the function, then its arguments
set -e
PATH=/opt/rappel-lab:/usr/local/bin:$PATH
manifest=/etc/kubernetes/manifests/etcd.yaml
parking=/etc/kubernetes/manifests/.rappel-stopped
dropins=/etc/systemd/system/etcd.service.d

configuration() {
  for f in /etc/systemd/system/etcd.service "$dropins"/* /usr/lib/systemd/system/etcd.service /etc/default/etcd \
    /etc/etcd.env /etc/etcd/etcd.conf /etc/etcd/etcd.conf.yml "$manifest"; do
    [ ! -f "$f" ] || echo "$f"
  done
}

# sed -i would leave its temporary file where the kubelet looks.
edit() { for f in $(configuration); do sed -E "$1" "$f" > /run/edited && cat /run/edited > "$f"; done; }

ctl() {
  if [ -f /etc/etcd/pki/ca.pem ]; then
    set -- --endpoints=https://127.0.0.1:2379 --cacert=/etc/etcd/pki/ca.pem --cert=/etc/etcd/pki/server.pem --key=/etc/etcd/pki/server-key.pem "$@"
  fi
  etcdctl --command-timeout=10s "$@"
}

retry() {
  for _ in $(seq 60); do
    if "$@" > /run/said 2>&1; then cat /run/said && return; fi
    sleep 1
  done
  cat /run/said
  return 1
}

has_stopped() { ! pgrep -x etcd > /dev/null; }
is_standalone() { [ ! -d "${manifest%/*}" ] && ! systemctl cat etcd > /dev/null 2>&1; }

stop() {
  if [ -f "$manifest" ]; then
    mkdir -p "$parking" && mv "$manifest" "$parking/"
  elif is_standalone; then
    docker stop store
  elif [ ! -d "$parking" ]; then
    systemctl stop etcd
  fi
  retry has_stopped
}

start() {
  if [ -d "$parking" ]; then
    mv "$parking/etcd.yaml" "$manifest" && rmdir "$parking"
  elif is_standalone; then
    docker start store
  else
    systemctl daemon-reload && systemctl reset-failed etcd && systemctl start --no-block etcd
  fi
}

await() { retry ctl endpoint health; }

restart() { stop && start && await; }

# Moves the member as etcd's manual says, which leaves the initial-* options. $1 its peer URL, $2 the new one
move() {
  address=${2#*//}
  ip address replace "${address%:*}/24" dev eth0
  retry ctl member update "$(ctl member list | grep -F "$1" | cut -d , -f 1)" --peer-urls="$2"
  edit "s#(listen.peer.urls[^a-z]*)$1#\\1$2#I"
  restart
}

# $1 the old name, $2 the new one
rename() {
  edit "/podman|--name etcd /! s#((--name|ETCD_NAME|^name)[^a-z]*)$1#\\1$2#"
  restart
}

dynamic_user() {
  stop
  mkdir -p "$dropins"
  printf '[Service]\nUser=kv\nDynamicUser=yes\nStateDirectory=etcd etcd-wal\n' > "$dropins/user.conf"
  [ ! -d /etc/etcd ] || chmod -R a+rX /etc/etcd
  start && await
}

# Runs the container of the Docker style as Compose would, under a name that says nothing of etcd.
no_unit() {
  sed -e 's/docker run/docker create/; s/--restart=[^ ]*/--restart=unless-stopped/; s/--name=[^ ]*/--name=store/' /usr/local/bin/etcd > /run/create
  systemctl disable -q --now etcd
  docker rm -f "$(hostname)" > /dev/null
  rm /etc/systemd/system/etcd.service /usr/local/bin/etcd
  systemctl daemon-reload
  bash /run/create && start && await
}

# $1 "missing", or "formatted" for the mount point of a new file system
empty_disk() {
  stop
  for top in /var/lib/etcd /var/lib/etcd-wal; do
    [ -e "$top" ] || continue
    if [ -L "$top" ]; then
      rm -r "/var/lib/private/${top##*/}"
      [ "$1" = formatted ] || rm "$top"
    else
      rm -r "$top"
      [ "$1" = missing ] || mkdir -p "$top/lost+found"
    fi
  done
}

crash() {
  stop
  find /var/lib/etcd/ -path '*/member/snap/db' -exec dd if=/dev/urandom of={} bs=4096 count=4 conv=notrunc status=none \;
  if systemctl cat etcd > /dev/null 2>&1; then
    mkdir -p "$dropins"
    printf '[Unit]\nStartLimitIntervalSec=0\n[Service]\nRestart=always\nRestartSec=2\n' > "$dropins/zz-restart.conf"
  fi
  start
}

# Prints what a blocked plan must leave as it is. $1 "process" unless the member keeps crashing
fingerprint() {
  # shellcheck disable=SC2046 # several files
  cksum /dev/null $(configuration)
  ls -lL /usr/bin/etcd* /usr/local/bin/etcd* 2>/dev/null || :
  find /var/lib/etcd/ /var/lib/etcd-wal/ /var/lib/rappel/etcd/ -maxdepth 2 ! -name '*.tmp' ! -name '*.wal' -printf '%p %U %m\n' 2>/dev/null | sort
  [ "$1" != process ] || pgrep -x etcd || :
}

# Prints what the member serves, once it is healthy.
examine() {
  await > /dev/null || { journalctl -q -o cat -n 15 -u etcd; return 1; }
  echo "voters: $(ctl member list | grep -c ', started, .*, false$') of $(ctl member list | wc -l)"
  echo "alarms: $(ctl alarm list | wc -l)"
  echo "keys: $(ctl get --prefix key/ --keys-only | xargs)"
}

"$@"
