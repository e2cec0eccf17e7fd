# shellcheck shell=sh
# Joins this host as a control plane node. $1 a JoinConfiguration
set -e
echo "$1" > /root/join.yaml
for image in /root/kube-*.tar; do
  [ ! -f "$image" ] || ctr -n k8s.io images import --snapshotter native "$image" > /dev/null
done
# There is no kube-proxy, so traffic to service addresses would leave by the default route.
ip route replace unreachable 10.96.0.0/24
mkdir -p /etc/systemd/system/kubelet.service.d
cat > /etc/systemd/system/kubelet.service.d/10-kubeadm.conf <<'X'
[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=
ExecStart=/usr/bin/kubelet --config=/var/lib/kubelet/config.yaml --kubeconfig=/etc/kubernetes/kubelet.conf \
  --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf $KUBELET_KUBEADM_ARGS
X
systemctl daemon-reload
systemctl enable -q kubelet
kubeadm join --config /root/join.yaml
