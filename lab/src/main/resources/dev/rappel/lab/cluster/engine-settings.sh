# shellcheck shell=sh
# Configures a lab host for Docker and Podman, before either is installed. The host is a container itself, so it can
# have neither overlayfs nor a bridge, and cannot raise its limits. $1 the registry of the etcd image
set -eu
mkdir -p /etc/docker /etc/containers /usr/local/sbin
echo '{"storage-driver": "vfs", "bridge": "none", "iptables": false, "ip-forward": false}' >/etc/docker/daemon.json
cat >/etc/containers/storage.conf <<'CONF'
[storage]
driver = "vfs"
runroot = "/run/containers/storage"
graphroot = "/var/lib/containers/storage"
CONF
cat >/etc/containers/containers.conf <<CONF
[containers]
default_sysctls = []
default_ulimits = ["nofile=1024:1024", "nproc=4096:4096"]
[engine]
runtime = "runc"
CONF
# Docker resets both the mounts and /etc/hosts when the host boots.
cat >/usr/local/sbin/container-host <<SCRIPT
#!/bin/sh
for controller in /sys/fs/cgroup/*/; do
  ! mountpoint -q "\$controller" || mount -o remount,bind,rw "\$controller"
done
# A pull fails at once, without leaving the lab.
grep -qF ' $1' /etc/hosts || echo '127.0.0.1 $1' >>/etc/hosts
SCRIPT
chmod 755 /usr/local/sbin/container-host
cat >/etc/systemd/system/container-host.service <<'UNIT'
[Unit]
Description=Prepare the lab host for a container engine
Before=containerd.service docker.service etcd.service
[Service]
Type=oneshot
ExecStart=/usr/local/sbin/container-host
[Install]
WantedBy=multi-user.target
UNIT
systemctl enable --quiet --now container-host
