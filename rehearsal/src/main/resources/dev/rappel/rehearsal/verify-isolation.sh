# shellcheck shell=sh
# Proves that a host is isolated, and prints "isolated" if so. It sends nothing to a production address before it has
# seen that the route to it stays inside the twin.
set -euf
canary=$1 addresses=$2

fail() {
    echo "$1" >&2
    exit 1
}

refused() {
    nft list counter inet rappel_twin refused | sed -n 's/.*packets \([0-9]*\).*/\1/p'
}

expect_refused() {
    before=$(refused)
    if curl --silent --noproxy '*' --max-time 3 "http://$1/" >/dev/null; then fail "$2 answered"; fi
    [ "$(refused)" -gt "$before" ] || fail "the firewall did not refuse a connection to $2"
}

for chain in input output forward; do
    nft list chain inet rappel_twin $chain | grep -q 'policy drop' || fail "the firewall's $chain chain does not drop"
done
gateways=$(ip -4 route show table all && { [ ! -e /proc/net/if_inet6 ] || ip -6 route show table all; })
case $gateways in *default* | *' via '*) fail 'there is a route through a gateway' ;; esac

expect_refused "$canary" 'this machine'
expect_refused 127.0.0.11:53 "Docker's resolver"

for address in $addresses; do
    case $(ip route get "$address") in
        "local "*) ;;
        *" dev twin0 "*)
            ping -n -q -c 1 -w 10 "$address" >/dev/null || fail "the twin's member at $address is unreachable"
            ;;
        *) fail "the route to $address leaves the twin" ;;
    esac
done
echo isolated
