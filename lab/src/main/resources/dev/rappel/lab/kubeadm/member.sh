# Has kubeadm write certificates and manifest of a member, and the kubelet start it. Files come in on standard input.
# $1 its name, $2 its address, $3 the image's tag, then its other options as name=value
set -e
name=$1 address=$2 tag=$3
shift 3
tar -x -p -f - -C /
{
  cat <<X
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration: {name: $name, criSocket: "unix:///run/containerd/containerd.sock"}
localAPIEndpoint: {advertiseAddress: $address}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version -o short)
networking: {serviceSubnet: 10.96.0.0/24}
etcd:
  local:
    imageTag: $tag
    extraArgs:
X
  for o in "$@"; do printf '    - {name: "%s", value: "%s"}\n' "${o%%=*}" "${o#*=}"; done
} > /etc/kubernetes/kubeadm.yaml
for phase in 'certs etcd-server' 'certs etcd-peer' 'certs etcd-healthcheck-client' 'etcd local'; do
  # shellcheck disable=SC2086 # two words
  kubeadm init phase $phase --config /etc/kubernetes/kubeadm.yaml
done
systemctl enable -q --now kubelet
