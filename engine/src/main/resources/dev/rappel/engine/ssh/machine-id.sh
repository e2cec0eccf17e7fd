# Prints a line that identifies this machine until it reboots, whichever user runs the script.
# Containers share the kernel's boot ID, so it includes the directory on which a run takes its lock.
read -r boot </proc/sys/kernel/random/boot_id || exit 1
read -r name </proc/sys/kernel/hostname || exit 1
for directory in /run/systemd/system /run /; do
  [ ! -r "$directory" ] || break
done
exec stat -L -c "$boot %d:%i $name" "$directory"
