# shellcheck shell=sh
# Creates the CAs and the service account key that all control plane nodes share, and prints them as a tar archive.
set -e
# Without --config, kubeadm asks the internet for the latest version.
kubeadm init phase certs all --config /etc/kubernetes/kubeadm.yaml >&2
tar -c -C /etc/kubernetes/pki ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key | base64
