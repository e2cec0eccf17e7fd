# shellcheck shell=sh
# Prints the raw material of Ansible's facts, in sections that start with a record separator and a name.
# $1: the seconds to wait for file systems; $2: the directory of local facts.
section() { printf '\036%s\n' "$1"; }
has() { command -v "$1" > /dev/null; }
# Runs a command, if it is installed, as a section.
run() {
  section "$1"
  shift
  if has "$1"; then "$@" 2> /dev/null < /dev/null; fi
}

section files
net=/sys/class/net dmi=/sys/devices/virtual/dmi/id
grep -asH '' /etc/os-release /usr/lib/os-release /etc/lsb-release /etc/debian_version /etc/redhat-release \
  /etc/alpine-release /var/lib/dbus/machine-id /etc/machine-id /etc/resolv.conf /etc/selinux/config \
  /proc/sys/kernel/ostype /proc/sys/kernel/osrelease /proc/sys/kernel/version /proc/sys/kernel/hostname \
  /proc/sys/crypto/fips_enabled /proc/cpuinfo /proc/meminfo /proc/uptime /proc/cmdline /proc/modules /proc/mounts \
  /proc/self/mountinfo /proc/1/comm /proc/1/cgroup /proc/xen/capabilities /run/systemd/container \
  /sys/hypervisor/type /sys/fs/selinux/enforce /sys/fs/selinux/policyvers \
  "$dmi"/bios_* "$dmi"/board_* "$dmi"/chassis_* "$dmi"/product_* "$dmi"/sys_vendor \
  "$net"/*/address "$net"/*/mtu "$net"/*/operstate "$net"/*/type "$net"/*/speed "$net"/*/flags \
  "$net"/*/bridge/bridge_id "$net"/*/bridge/stp_state "$net"/*/bonding_slave/perm_hwaddr \
  "$net"/*/bonding/slaves "$net"/*/bonding/mode "$net"/*/bonding/miimon "$net"/*/bonding/lacp_rate \
  "$net"/*/bonding/primary "$net"/*/bonding/all_slaves_active

section paths
for path in /run/systemd/system /sbin/openrc /etc/init.d /run/ostree-booted /usr/bin/dnf /usr/bin/microdnf \
  /usr/bin/zypper /usr/bin/pacman /sbin/apk /sys/kernel/security/apparmor /proc/vz /proc/lve /proc/bc /proc/xen \
  /.dockerenv /dev/kvm "$net"/*/brif/*; do
  if [ -e "$path" ]; then printf '%s\n' "$path"; fi
done
run links stat -c %N /sbin/init /usr/bin/dnf /usr/bin/microdnf /etc/products.d/baseproduct \
  "$net"/*/device "$net"/*/device/driver/module
run container grep -az '^container=' /proc/1/environ

run machine uname -m
run bits getconf LONG_BIT
run nproc nproc
run date date '+%s %N %z %Z'
run lsb lsb_release -a
section ids
printf '%s\n' "${rappel_id:-$(id)}"
run user getent passwd "$(id -u)"

section names
read -r node < /proc/sys/kernel/hostname
getent ahosts "$node" 2> /dev/null | { read -r address _ && getent hosts "$address"; }

if has ip; then
  run addresses ip -o addr show
  # These only consult the routing table. The destinations are those that define Ansible's default addresses.
  run route4 ip -4 route get 8.8.8.8
  run route6 ip -6 route get 2404:6800:400a:800::1012
fi

run uuids lsblk --list --noheadings --paths --output NAME,UUID --exclude 2
section sizes
# A file system that hangs, such as NFS without its server, only loses its sizes.
sed -nE 's,^([/\\][^ ]*|[^ ]*:/[^ ]*) ([^ ]+) .*,\2,p' /proc/mounts | sed 's/\\040/ /g' | tr '\n' '\0' |
  timeout -s KILL "$1" xargs -0 -r stat -f -c '%S %s %b %a %c %d %n' 2> /dev/null

for python in python3.13 python3.12 python3.11 python3.10 python3.9 python3.8 /usr/bin/python3 python3; do
  has "$python" || continue
  # A shim, such as pyenv's, exists for versions that it cannot start.
  found=$("$python" -ISc '
import sys
try:
    import _ssl
except ImportError:
    pass
print(*sys.version_info, sys.implementation.name, "_ssl" in sys.modules, sys.executable)' 2> /dev/null < /dev/null) || continue
  section python
  printf '%s\n' "$found"
  break
done

for file in "$2"/*.fact; do
  [ -f "$file" ] || continue
  section "local $file"
  if [ -x "$file" ]; then "$file" < /dev/null; else cat "$file"; fi 2> /dev/null
  status=$?
  section "status $file"
  echo "$status"
done

section env
# The shell was started with the login environment; scripts get another PATH and locale.
tr '\0' '\037' < "/proc/$$/environ"
section locale
printf '%s\n' "${rappel_lc_all-}"
