# shellcheck shell=sh
# Prints "missing" if systemd does not know unit $1, and no static pod has its name. Prints nothing without systemd.
[ ! -e "/etc/kubernetes/manifests/${1%.service}.yaml" ] || exit 0
state=$(systemctl show -p LoadState,ActiveState -- "$1" 2>/dev/null)
case $state in
*LoadState=not-found*) case $state in *ActiveState=inactive*) echo missing ;; esac ;;
esac
