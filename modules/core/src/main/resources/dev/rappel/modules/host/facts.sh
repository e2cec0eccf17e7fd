# shellcheck disable=SC1007 # `name=` clears a variable
# shellcheck disable=SC2086 # lists are split into words
# shellcheck disable=SC1090
echo "hostname=$(uname -n)"
for f in /etc/os-release /usr/lib/os-release; do
  [ -r "$f" ] || continue
  (ID= ID_LIKE= VERSION_ID= VERSION_CODENAME= PRETTY_NAME=
   . "$f" > /dev/null 2>&1
   echo "os=$ID"; echo "os_like=$ID_LIKE"; echo "os_codename=$VERSION_CODENAME"
   echo "os_version=$VERSION_ID"; echo "os_name=$PRETTY_NAME")
  break
done
echo "kernel=$(uname -r)"
echo "arch=$(uname -m)"
echo "cpus=$(nproc 2>/dev/null)"
while read -r k v _; do
  if [ "$k" = MemTotal: ]; then echo "memory=$v"; break; fi
done < /proc/meminfo
v=$(systemctl --version 2>/dev/null) && { set -- $v; echo "systemd=$2"; }
echo "virtualization=$(systemd-detect-virt 2>/dev/null)"
echo "user=$(id -un)"
echo "boot_id=$(cat /proc/sys/kernel/random/boot_id 2>/dev/null)"
echo "clock=$(date +%s)"
