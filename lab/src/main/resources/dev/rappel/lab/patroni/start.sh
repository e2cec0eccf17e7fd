# shellcheck shell=sh
# Starts the member and waits until it serves. $1 its address, $2 primary or replica, $3 the timeout in seconds
systemctl start patroni || exit
end=$(($(date +%s) + $3))
serves() {
  curl -fso /dev/null --noproxy '*' "http://$1:8008/$2" || return
  [ "$2" = primary ] || [ "$(psql -h "$1" -U postgres -Atc 'select status from pg_stat_wal_receiver')" = streaming ]
}
until serves "$1" "$2"; do
  if [ "$(date +%s)" -gt "$end" ] || ! systemctl -q is-active patroni; then
    journalctl -u patroni -n 15 -o cat >&2
    exit 1
  fi
  sleep 0.5
done
