# shellcheck shell=sh
# Isolates a twin's host. Runs at every boot, before systemd; the host does not boot if this fails.
#
# Production's addresses exist only on twin0, a VXLAN between the members. The Docker network therefore never carries
# a packet with one of them, and neither this machine's ARP nor br_netfilter sees them.
set -euf
hostname=$1 gateway=$2 neighbours=$3 own_addresses=$4 routes=$5 hosts_file=$6 forward_port=$7 forward_to=$8

# Docker's resolver at 127.0.0.11 forwards queries from outside the container, so it counts as a way out.
nft -f - <<RULES
table inet rappel_twin {
    counter refused {}
    set neighbours { type ipv4_addr; }
    chain output {
        type filter hook output priority 0; policy drop;
        ip daddr 127.0.0.11 counter name refused reject
        oifname { "lo", "twin0" } accept
        ip daddr @neighbours udp dport 4789 accept
        ip daddr $gateway ct direction reply accept
        counter name refused reject
    }
    chain input {
        type filter hook input priority 0; policy drop;
        iifname { "lo", "twin0" } accept
        ip saddr @neighbours udp dport 4789 accept
        ip saddr $gateway accept
    }
    chain forward {
        type filter hook forward priority 0; policy drop;
    }
    chain clients {
        type nat hook prerouting priority -100;
    }
}
RULES
ip -4 route flush exact 0.0.0.0/0
[ ! -e /proc/net/if_inet6 ] || ip -6 route flush exact ::/0

ip link add twin0 type vxlan id 1 dstport 4789 dev eth0
for neighbour in $neighbours; do
    nft add element inet rappel_twin neighbours "{ $neighbour }"
    bridge fdb append 00:00:00:00:00:00 dev twin0 dst "$neighbour"
done
if [ -e /proc/net/if_inet6 ]; then
    # Docker disables IPv6 and mounts /proc/sys read-only. These settings belong to the container's network namespace.
    unshare --mount sh -ec 'mount -o remount,bind,rw /proc/sys
        echo 0 >/proc/sys/net/ipv6/conf/twin0/accept_dad
        echo 0 >/proc/sys/net/ipv6/conf/twin0/disable_ipv6
        echo 0 >/proc/sys/net/ipv6/conf/lo/disable_ipv6'
fi
ip link set twin0 up
for address in $own_addresses; do
    case $address in
        *:*) ip address add "$address" dev twin0 nodad ;;
        *) ip address add "$address" dev twin0 ;;
    esac
done
# Each route is DESTINATION or DESTINATION,SOURCE. etcd checks a peer's source address against its certificate.
for route in $routes; do
    case $route in
        *,*) ip route add "${route%,*}" dev twin0 src "${route#*,}" ;;
        *) ip route add "$route" dev twin0 ;;
    esac
done

# Clients on this machine connect to the host's own address, where etcd may not listen.
case $forward_to in
    127.* | \[*)
        # NAT reaches neither a loopback nor an IPv6 listener. The proxy takes an IPv6 address without brackets.
        units=/etc/systemd/system
        printf '[Socket]\nListenStream=0.0.0.0:%s\n' "$forward_port" >$units/rappel-twin-clients.socket
        printf '[Service]\nExecStart=/lib/systemd/systemd-socket-proxyd -c 10000 %s\n' "$(echo "$forward_to" | tr -d '[]')" \
            >$units/rappel-twin-clients.service
        mkdir -p $units/sockets.target.wants
        ln -sf ../rappel-twin-clients.socket $units/sockets.target.wants/
        ;;
    *) nft add rule inet rappel_twin clients ip saddr "$gateway" tcp dport "$forward_port" dnat ip to "$forward_to" ;;
esac

# Docker rewrites these files at every start.
hostname "$hostname"
printf '%s\n' "$hostname" >/etc/hostname
printf '%s' "$hosts_file" >/etc/hosts
echo '# A twin has no DNS.' >/etc/resolv.conf

# With cgroup v1, systemd enforces a unit's limits only if it can write to the controllers. limits.sh reports the rest.
for controller in memory cpu cpuacct pids blkio; do
    mount -o remount,bind,rw "/sys/fs/cgroup/$controller" 2>/dev/null || true
done
