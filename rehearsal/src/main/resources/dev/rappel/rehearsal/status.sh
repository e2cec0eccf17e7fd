# shellcheck shell=sh
# Prints three lines about the unit $1: its state, its number of restarts, and the /version response of the URL $2.
# If $3 is true, etcd's metrics follow.
tools=/opt/rappel-twin unit=$1 url=$2 metrics=$3
systemctl is-active "$unit"
systemctl show --value -p NRestarts "$unit"
case $url in
    https:*) set -- --cacert $tools/ca.pem --cert $tools/client.pem --key $tools/client-key.pem ;;
    *) set -- ;;
esac
printf '%s\n' "$(curl --silent --fail --globoff --max-time 2 "$@" "$url/version")"
[ "$metrics" != true ] || curl --silent --fail --globoff --max-time 2 "$@" "$url/metrics" | grep '^etcd_'
