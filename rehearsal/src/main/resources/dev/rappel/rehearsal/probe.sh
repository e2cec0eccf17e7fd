# shellcheck shell=sh
# Runs in a throwaway container without a network. Prints what the machine offers, and whether the executables on
# standard input, a tar archive of /probe/CHECKSUM/ROLE, can run. Each line is a key, a space and a value.
set -u
echo "architecture $(uname -m)"
echo "disk $(df --output=avail -B1 / | tail -n 1 | tr -d ' ')"
echo "memory $(($(sed -n 's/^MemAvailable: *\([0-9]*\).*/\1/p' /proc/meminfo) * 1024))"
[ ! -e /proc/net/if_inet6 ] || echo 'ipv6 yes'
! ip link add probe type vxlan id 1 dstport 4789 || echo 'vxlan yes'
! nft 'add table inet t; add chain inet t c { type nat hook prerouting priority -100; }' || echo 'nftables yes'

tar -x -f - -C / || exit 1
for file in /probe/*/*; do
    [ -e "$file" ] || continue
    id=${file#/probe/}
    if [ "$(head -c 2 "$file")" = '#!' ]; then
        interpreter=$(sed -n '1{s/^#! *//; s,^[^ ]*/env  *,,; s/^-S  *//; s/ .*//; p}' "$file")
        command -v "$interpreter" >/dev/null || echo "error:$id its interpreter $interpreter is not installed"
        continue
    fi
    case ${file##*/} in
        etcd) argument=--version ;;
        etcdctl | etcdutl) argument=version ;;
        *) continue ;;
    esac
    if output=$(ETCDCTL_API=3 timeout 60 "$file" "$argument" 2>&1); then
        echo "version:$id $(echo "$output" | sed -n 's/^etcd[a-z]* [Vv]ersion: *//p' | head -n 1)"
    else
        echo "error:$id $(echo "${output:-exit status $?}" | head -n 1 | sed "s,^.*${file}[^:]*: ,,")"
    fi
done
