# How a host sends to its peers. $1 the unit that orders its packets, the others the peers' names or addresses
file=/etc/systemd/system/$1
shift
echo "tc=$(command -v tc)"
# A missing tc blocks the task, unless an earlier one installs it, and ip with it.
! command -v tc > /dev/null || need ip
if [ -f "$file" ]; then
  echo "unit=$(base64 -w0 < "$file")"
  echo "state=$(systemctl is-active "${file##*/}") $(systemctl is-enabled "${file##*/}" 2>/dev/null)"
fi
need getent
# Packets wait at the interfaces below a bond, not at the bond.
for peer in "$@"; do
  address=$(getent ahosts "$peer") || { echo "unknown=$peer"; continue; }
  i=$(ip -o route get "${address%%[ 	]*}" 2>/dev/null) i=${i#*" dev "} i=${i%% *}
  if [ -d "/sys/class/net/$i/bonding" ]; then
    for below in "/sys/class/net/$i"/lower_*; do echo "${below##*/lower_}"; done
  else
    echo "$i"
  fi
done | sort -u | while read -r i; do
  case $i in unknown=*) echo "$i"; continue ;; lo | '') continue ;; esac
  for below in "/sys/class/net/$i"/lower_*; do
    if [ -e "$below" ]; then echo "below=$i ${below##*/lower_}"; fi
  done
  # Iproute2 before 4.16 lists those of each queue, too.
  echo "queue=$i $(tc qdisc show dev "$i" 2>/dev/null | grep -m 1 ' root ')"
  echo "filters=$i $(tc filter show dev "$i" parent 2380: 2>/dev/null | grep -c flowid)"
done
exit 0
