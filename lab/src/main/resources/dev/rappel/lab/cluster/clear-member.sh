if pgrep -x etcd || systemctl cat etcd; then
  # Stopping first: Restart=always would bring a killed one back.
  systemctl stop --no-block etcd
  pkill -KILL -x etcd
  systemctl stop etcd
  systemctl reset-failed etcd
fi >/dev/null 2>&1
if [ -e /usr/local/sbin/container-host ]; then
  for engine in docker podman; do
    $engine ps --all --quiet | xargs -r $engine rm --force
    $engine images --quiet | sort -u | xargs -r $engine rmi --force
  done
fi >/dev/null 2>&1
if [ -e /etc/kubernetes/manifests ]; then
  # Nothing starts a container anew once the kubelet is away.
  systemctl disable --now kubelet containerd
  pkill -KILL -f '^/usr/bin/containerd-shim'
  pkill -KILL -x 'etcd|pause'
  while pgrep -x 'etcd|pause'; do sleep 0.1; done
  sed -n 's,^[^ ]* \(/run/containerd/[^ ]*\|/var/lib/kubelet/[^ ]*\) .*,\1,p' /proc/mounts | xargs -r umount -l
  rm -rf /etc/kubernetes /var/lib/kubelet /var/lib/containerd
fi >/dev/null 2>&1
for dir in /var/lib/etcd /var/lib/etcd-wal; do
  # A file system of its own may be mounted there: its contents go, it stays.
  [ ! -e $dir ] || find $dir -mindepth 1 -delete
  rmdir $dir 2>/dev/null
done
rm -rf /etc/etcd /etc/etcd.env /etc/default/etcd /opt/rappel-lab \
  /etc/systemd/system/etcd.service /etc/systemd/system/etcd.service.d \
  /etc/systemd/system/etcd2.service \
  /etc/systemd/system/multi-user.target.wants/etcd.service \
  /usr/lib/systemd/system/etcd.service
for folder in /usr/bin /usr/local/bin; do
  rm -f $folder/etcd $folder/etcdctl $folder/etcdutl $folder/etcd.rappel-original
done
taken=$(ss -Hltnp 'sport = :2379 or sport = :2380')
if [ -n "$taken" ]; then
  echo "$taken" >&2
  exit 1
fi
