# shellcheck shell=bash
# Downloads kubectl and builds the control plane's images in the current directory. $1 the Kubernetes version
# shellcheck disable=SC3040 # run by bash
set -e -o pipefail
work=$(mktemp -d -p .)
trap 'rm -rf "$work"' EXIT
micromamba create -y -q -p "$PWD/$work/conda" -c conda-forge "kubernetes-server=$1" "kubernetes-client=$1"
# ldd calls the binaries static, but they do not start without the dynamic loader.
loader=$(ldd /bin/sh | grep -o '/lib[^ ]*/ld-linux[^ ]*')
mkdir -p control-plane "$work/root${loader%/*}" "$work/root/usr/local/bin"
cp -L "$loader" "$work/root$loader"
for component in kube-apiserver kube-controller-manager kube-scheduler; do
  image=registry.k8s.io/$component:v$1
  rm -f "$work"/root/usr/local/bin/*
  cp "$work/conda/bin/$component" "$work/root/usr/local/bin/"
  tar -c -C "$work/root" . | docker import -c 'ENV PATH=/usr/local/bin' - "$image" >&2
  docker save -o "control-plane/$component.tar" "$image"
  docker rmi -f "$image" >&2
done
cp "$work/conda/bin/kubectl" control-plane/
