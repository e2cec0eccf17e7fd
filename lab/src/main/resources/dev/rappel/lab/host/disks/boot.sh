# shellcheck shell=sh
# Switches the container's root to the host's own disks, as an initramfs would. Runs at every boot, before systemd.
# The mounts exist only in this container, and the kernel frees their loop devices when it stops.
set -eu
images=/rappel-disks root=/sysroot
read -r type </etc/rappel-lab/disks
case $type in
# Without periodic commits and the heuristic that flushes a renamed file, a missing flush shows every time.
ext4) options=loop,commit=600,noauto_da_alloc,noinit_itable ;;
*) options=loop ;;
esac

# There is no udev here. Asking for a free device makes the kernel add one if necessary.
create_device_nodes() {
  [ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237
  losetup --find >/dev/null 2>&1 || true
  for device in /sys/block/loop*; do
    IFS=: read -r major minor <"$device/dev"
    [ -e "/dev/${device##*/}" ] || mknod "/dev/${device##*/}" b "$major" "$minor"
  done
}

# $1 the image, $2 the mount point. The previous boot may still hold the image, and another host may take the free device.
attach() {
  mkdir -p "$2"
  for _ in $(seq 100); do
    create_device_nodes
    if [ -z "$(losetup --associated "$1")" ] && mount -t "$type" -o "$options" "$1" "$2"; then return; fi
    sleep 0.2
  done
  echo "cannot mount $1: the kernel must support loop devices and $type" >&2
  exit 1
}

docker_mounts=$(awk -v images="$images" '$2 != "/" && $2 != images && $2 !~ "^/(proc|sys|dev|run)/" { print $2 }' /proc/mounts)
attach $images/*.root.img $root
if [ ! -e $root/etc ]; then
  tar -c -C / --one-file-system --xattrs --exclude=.$root --exclude=.$images . | tar -x -p -C $root --xattrs --xattrs-include='*'
fi
attach $images/*.etcd.img $root/var/lib/etcd
rm -rf $root/var/lib/etcd/lost+found

# The logs stay off the disks: they explain what happened before a cut, and journald's flushes would hide missing ones.
for path in /var/log/journal $docker_mounts; do
  [ -e "$root$path" ] || mkdir -p "$root$path"
  mount --rbind "$path" "$root$path"
done

cat /proc/sys/kernel/random/uuid >/dev/.boot-id
mount --bind -o ro /dev/.boot-id $root/proc/sys/kernel/random/boot_id

cd $root
pivot_root . mnt
umount --lazy /mnt
