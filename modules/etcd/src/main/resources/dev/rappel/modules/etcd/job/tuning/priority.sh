# The priorities of a member's process, and what the disk of its log does with them. $1 the unit
file=/etc/systemd/system/$1.d/50-priority.conf
[ ! -f "$file" ] || echo "installed=$(base64 -w0 < "$file")"
# In a container even root may have no right to raise them.
if [ "$(nice -n -1 nice 2>/dev/null)" -lt "$(nice)" ]; then echo nice_allowed=yes; fi
if sh -c 'echo -1 > /proc/self/oom_score_adj' 2>/dev/null; then echo oom_allowed=yes; fi
systemctl show -p LoadState -p ActiveState -- "$1"
locate_manifest
echo "manifest=$manifest"
find_etcd "$(systemctl show -p MainPID --value -- "$1")" "$(systemctl show -p ControlGroup --value -- "$1")"
echo "pid=$pid"
[ -n "$pid" ] || exit 0
# Threads have their own, and each of them writes to the disk at times.
cd "/proc/$pid/task" || exit
echo "io=$(ionice -p [0-9]* | sort -u | paste -s -d , -)"
echo "nice=$(cat [0-9]*/stat | sed 's/.*) //' | cut -d ' ' -f 17 | sort -u | paste -s -d , -)"
echo "oom=$(cat "/proc/$pid/oom_score_adj")"
# $1 a disk's folder in /sys: below a volume lie other disks, and a partition has no queue of its own.
scheduler() (
  set -- "$1" "$1"/slaves/*
  if [ -e "$2" ]; then
    shift
    for below in "$@"; do scheduler "$below"; done
    return
  fi
  disk=$(readlink -f "$1")
  [ ! -e "$disk/partition" ] || disk=${disk%/*}
  how=$(cat "$disk/queue/scheduler" 2>/dev/null) how=${how#*\[} how=${how%%\]*}
  # The kernel's iocost gives shares of a disk whatever its scheduler is.
  grep -qs "^$(cat "$disk/dev") .*enable=1" /sys/fs/cgroup/io.cost.qos && how=$how+iocost
  [ -z "$how" ] || echo "disk=${disk##*/} $how"
)
log=$(find "/proc/$pid/fd" -lname '*.wal' -printf '%l\n' -quit 2>/dev/null)
number=$(findmnt -n -o MAJ:MIN -T "${log:-/}")
scheduler "/sys/dev/block/${number%% *}" | sort -u
exit 0
