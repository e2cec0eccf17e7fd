#!/bin/sh
# Measures what clients feel while three members with a large database and a long WAL are downgraded from 3.7.5 to 3.6.18, with
# and without etcd_hold_clients, in turn and each on a new lab. Prints each run's failed requests, slowest answer, lost leases, watch
# faults and duration, and the medians. Needs Python 3, and about 12 GB of disk at the default sizes.
#
#   tests/bench/clients.sh
#   RUNS=3 MODES='default no-hold' the runs of each mode; `no-hold` passes -e etcd_hold_clients=false
#   KEYS=200000                    keys of 2 to 6 KB: a database of about 1.2 GB
#   UPDATES=75000                  further updates of those keys, all in the WAL since each member's last raft snapshot
#   SNAPSHOT_COUNT=100000          etcd's snapshot-count. The load's writes count towards it, so leave room above UPDATES
#   RATE=300 READ_RATE=100         the writes of 4 KB and the reads per second, beside 3 leases and 3 watches
#   LAB=clients                    the lab's name; an existing lab of that name is removed
#   OUT=DIR                        keeps each run's log and the load's report in this directory, which must be new or empty
set -eu
bench=$(cd "$(dirname "$0")" && pwd)
rappel=${RAPPEL:-$bench/../../rappel}
name=${LAB:-clients}
inventory=${RAPPEL_CACHE:-$HOME/.cache/rappel}/lab/$name/inventory.yml
modes=${MODES:-default no-hold}
snapshot_count=${SNAPSHOT_COUNT:-100000}
updates=${UPDATES:-75000}
warm_up=5

usage() { echo "$1" >&2; exit 64; }
[ "$updates" -lt "$snapshot_count" ] || usage 'UPDATES must be below SNAPSHOT_COUNT'
[ -z "${OUT:-}" ] || [ -z "$(ls -A "$OUT" 2>/dev/null)" ] || usage "$OUT is not empty"
for mode in $modes; do
    [ "$mode" = default ] || [ "$mode" = no-hold ] || usage "unknown mode $mode: use default or no-hold"
done

here=$(mktemp -d)
results=${OUT:-$here/runs}
load=
export RAPPEL_STATE="${RAPPEL_STATE:-$here/state}"

lab_down() { "$rappel" lab down --name "$name" >/dev/null 2>&1 || :; }
clean_up() {
    if [ -n "$load" ]; then
        kill -KILL "$load" 2>/dev/null || :
        wait "$load" 2>/dev/null || :
    fi
    lab_down
    rm -rf "$here"
}
trap clean_up EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

logged() { # FILE COMMAND…
    log=$1
    shift
    "$@" >"$log" 2>&1 || { tail -n 20 "$log" >&2; exit 1; }
}

new_cluster() {
    lab_down
    rm -rf "$here/plan.json" "$here/backups"
    # The updates and the load would take the database close to the default quota of 2 GiB.
    logged "$out/up.log" "$rappel" lab up --name "$name" --etcd 3.7.5 --to 3.6.18 \
        --flag "snapshot-count=$snapshot_count" --flag quota-backend-bytes=8589934592
    python3 "$bench/clients-seed.py" "$name" "$inventory" "${KEYS:-200000}" "$updates" "$snapshot_count" >&2
}

start_load() {
    # A shell's background job ignores SIGINT, which ends the load. The warm-up keeps the client's own start out of the figures.
    env --default-signal=INT "$rappel" lab load --name "$name" --rate "${RATE:-300}" --read-rate "${READ_RATE:-100}" \
        --value-size 4KB --warm-up "${warm_up}s" --for 1h --keep --json >"$out/load.json" 2>"$out/load.log" &
    load=$!
    sleep $((warm_up + 3))
    kill -0 "$load" 2>/dev/null || { cat "$out/load.log" >&2; exit 1; }
}

stop_load() {
    sleep 2 # the last member's clients return to it
    kill -INT "$load"
    wait "$load" || : # the summary reads the verdicts from the report
    load=
    [ -s "$out/load.json" ] || { cat "$out/load.log" >&2; exit 1; }
}

once() { # MODE NUMBER
    out=$results/$1/$2
    echo "$1, run $2" >&2
    if [ "$1" = no-hold ]; then set -- -e etcd_hold_clients=false; else set --; fi
    mkdir -p "$out"
    new_cluster
    logged "$out/plan.log" "$rappel" plan etcd-downgrade-3.7-to-3.6 -i "$inventory" -e "etcd_backups=$here/backups" "$@" \
        --out "$here/plan.json"
    sync # what the seeding has written must not come in between
    start_load
    date +%s.%N >"$out/times"
    logged "$out/run.log" "$rappel" run --yes "$here/plan.json"
    date +%s.%N >>"$out/times"
    stop_load
}

for run in $(seq "${RUNS:-3}"); do
    for mode in $modes; do once "$mode" "$run"; done
done
python3 "$bench/clients-summary.py" "$results"
