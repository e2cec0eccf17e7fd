# shellcheck shell=sh
# Starts the control plane's static pods and registers the node. The shared CAs arrive on standard input.
# $1 the directory with kubectl and the images
set -e
base64 -d | tar -x -C /etc/kubernetes/pki
install -m 755 "$1/kubectl" /usr/bin/
for image in "$1"/*.tar; do ctr -n k8s.io images import --snapshotter native "$image" > /dev/null; done
rm -r "$1"
# There is no kube-proxy, so traffic to service addresses would leave by the default route.
echo 'ip route replace unreachable 10.96.0.0/24' >> /usr/local/sbin/node-kernel
ip route replace unreachable 10.96.0.0/24
for phase in certs kubeconfig control-plane; do
  kubeadm init phase "$phase" all --config /etc/kubernetes/kubeadm.yaml > /dev/null
done
# kubectl logs goes through the API server, which must reach the kubelet and be trusted by it.
sed -i -e '/^address:/d' -e 's,^authentication: {,&x509: {clientCAFile: /etc/kubernetes/pki/ca.crt}\, ,' \
  /var/lib/kubelet/config.yaml
mkdir -p /etc/systemd/system/kubelet.service.d /etc/cni/net.d /root/.kube
cat > /etc/systemd/system/kubelet.service.d/10-kubeadm.conf <<'X'
[Service]
ExecStart=
ExecStart=/usr/bin/kubelet --config=/var/lib/kubelet/config.yaml --kubeconfig=/etc/kubernetes/kubelet.conf
X
# A node is NotReady without a network configuration. Pods must use the host's network.
echo '{"cniVersion": "0.3.1", "name": "lo", "type": "loopback"}' > /etc/cni/net.d/99-loopback.conf
# admin.conf has no permissions until kubeadm's later phases have run.
cp /etc/kubernetes/super-admin.conf /root/.kube/config
systemctl daemon-reload
systemctl restart kubelet
# The kubelet creates the mirror pod once the API server is ready and the node is registered.
until kubectl get --raw /readyz && kubectl -n kube-system get pod "etcd-$(hostname)"; do sleep 2; done > /dev/null 2>&1
