# shellcheck shell=sh
# Prints "address ADDRESS" for each address of a host without an API server, unless it has another part of a control
# plane: its API server may then be down, with the manifest moved away.
need grep tr sed
[ ! -e /etc/kubernetes/pki/apiserver.crt ] || exit 0
for component in kube-controller-manager kube-scheduler; do
  [ -z "$(processes $component)$(manifest_of $component)" ] || exit 0
done
own_addresses address
