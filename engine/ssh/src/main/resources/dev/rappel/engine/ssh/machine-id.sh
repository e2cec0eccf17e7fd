# Prints a line that identifies this machine until it reboots, whichever user runs the script.
# Containers share the kernel's boot ID, so it includes the directory on which a run takes its lock.
read -r boot </proc/sys/kernel/random/boot_id || exit 1
read -r name </proc/sys/kernel/hostname || exit 1
for directory in /run/systemd/system /run /; do
  [ ! -r "$directory" ] || break
done
stat -L -c "$boot %d:%i $name" "$directory" || exit
# The second line identifies it until it is reinstalled.
id=
{ read -r id </etc/machine-id; } 2>/dev/null
echo "$id"
