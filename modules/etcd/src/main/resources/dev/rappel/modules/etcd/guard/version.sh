# shellcheck shell=sh
# Prints the etcd version of process $1. Anybody can name a process etcd, so root runs its binary as nobody.
need id timeout env sed chroot
exec 3< "/proc/$1/exe" || exit
set --
[ "$(id -u)" != 0 ] || set -- chroot --userspec=65534:65534 --groups=65534 /
timeout 10 "$@" env -i /proc/self/fd/3 --version < /dev/null | sed -n 's/^etcd Version: *//p'
