# shellcheck shell=sh
# Runs the phases of "kubeadm init" that a join needs and the lab omits, and prints a JoinConfiguration.
# $1 this node's address, $2 the new node's address
set -e
config=/etc/kubernetes/kubeadm-join-source.yaml
# The lab's extraArgs, which come last, are those of this node's member.
sed '/extraArgs:/,$d' /etc/kubernetes/kubeadm.yaml > $config
echo "controlPlaneEndpoint: $1:6443" >> $config
kubeadm init phase upload-config all --config $config >&2
kubeadm init phase bootstrap-token --config $config >&2
key=$(kubeadm init phase upload-certs --upload-certs --config $config | tail -n 1)
command=$(kubeadm token create --print-join-command --config $config)
token=${command#*--token } hash=${command#*--discovery-token-ca-cert-hash }
cat <<X
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery: {bootstrapToken: {apiServerEndpoint: "$1:6443", token: "${token%% *}", caCertHashes: ["${hash%% *}"]}}
controlPlane: {certificateKey: "$key", localAPIEndpoint: {advertiseAddress: "$2"}}
nodeRegistration:
  criSocket: unix:///run/containerd/containerd.sock
  imagePullPolicy: Never
  ignorePreflightErrors: [all]
X
