#!/bin/bash
# Downgrades three members without TLS from 3.7.5 to 3.6.18 under load, with a script and with rappel's saved plan, in turn. Prints
# each run's time, CPU time and memory, the processes and threads started on the machine, the longest gap without an acknowledged
# write, and the calls that failed. Needs GNU time.
#
#   tests/bench/etcd.sh [SCRIPT]    SCRIPT replaces peers/downgrade.sh. It takes FROM_FOLDER TO_FOLDER TARGET_MINOR SUBNET N, and KEY
#                             from the environment.
#   RUNS=4 RATE=300           the runs of each, and the writes per second
#   VALUES=1000 RATE=30       a large database: this many random values of 1 MB
#   BASELINE=PATH             also measures this other build of rappel
#
# The leader looks every 4 s whether the storage is to be lowered, and how long that lets a run wait is luck. So the runs of
# each begin at other moments of those 4 s, spread evenly; with fewer than 4 of them, chance may decide.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
script=${1:+$(readlink -f "$1")}
rappel=${RAPPEL:-$bench/../../rappel}
cache=${RAPPEL_CACHE:-$HOME/.cache/rappel}
lab=$cache/lab/yard
[ -x /usr/bin/time ] || { echo 'install GNU time first (Debian: apt-get install time)' >&2; exit 64; }
here=$(mktemp -d)
runs=${RUNS:-4}
export RAPPEL_STATE=${RAPPEL_STATE:-$here/state}
trap 'jobs -p | xargs -r kill -INT; "$rappel" lab down --name yard >/dev/null 2>&1 || :; rm -rf "$here"' EXIT
unpacked() { find "$cache/releases/unpacked" -path "*v$1*" -name etcd -type f -printf '%h\n' | head -n 1; }
started() { sed -n 's/^processes //p' /proc/stat; }

# Each host's last number follows from its place; a script that counts from 1 gets one that does too.
by_hand() {
    command=(sh "$bench/peers/downgrade.sh" "$lab" "$(unpacked 3.7.5)" "$(unpacked 3.6.18)" "$here")
    [ -n "$script" ] || return 0
    local net
    net=$(sed -n 's/.*ansible_host: 172\.30\.\([0-9]*\)\..*/\1/p' "$lab/inventory.yml" | head -n 1)
    sed 's/172\.30\.$S\.$i/172.30.$S.$((i+9))/g; s/172\.30\.%s\.%s:2379," $S $i/172.30.%s.%s:2379," $S $((i+9))/; s/172\.30\.$S\.$L/172.30.$S.$((L+9))/g; s/172\.30\.$S\.$X/172.30.$S.$((X+9))/g; s/172\.30\.$S\.1:/172.30.$S.10:/g' \
        "$script" >"$here/by-hand.sh"
    command=(env "KEY=$lab/id_ed25519" bash "$here/by-hand.sh" "$(unpacked 3.7.5)" "$(unpacked 3.6.18)" 3.6 "$net" 3)
}
with_rappel() {
    "$1" plan etcd-downgrade-3.7-to-3.6 -i "$lab/inventory.yml" -e "etcd_backups=$here/backups" --out "$here/plan.json" >"$here/plan.log" 2>&1 ||
        { cat "$here/plan.log" >&2; exit 1; }
    command=("$1" run --yes "$here/plan.json")
}

# Each run needs its own: etcd stalls writes while it reads its whole WAL for the downgrade, so earlier load would count.
new_cluster() {
    "$rappel" lab down --name yard >/dev/null 2>&1 || :
    "$rappel" lab up --name yard --to 3.6.18 >"$here/up.log" 2>&1 || { cat "$here/up.log" >&2; exit 1; }
    seq "${VALUES:-0}" | docker exec -i rappel-yard-etcd1 \
        xargs -r -P 2 -I N sh -c 'head -c 1000000 /dev/urandom | etcdctl --command-timeout 1m put big/N' >/dev/null
    rm -rf "$here/plan.json" "$here/backups" "$here/snapshot.db"
}

once() { # NAME NUMBER PREPARATION…
    local out=$here/runs/$1/$2 before
    mkdir -p "$out"
    new_cluster
    "${@:3}"
    sync # what the lab and the plan have written must not come in between
    # A shell's background job ignores SIGINT, which ends the load. An open watch would add 7 s to each member's stop.
    env --default-signal=INT "$rappel" lab load --name yard --rate "${RATE:-300}" --watches 0 --for 20m --json \
        >"$out/load.json" 2>"$out/load.log" &
    sleep "$(awk -v i="$2" -v n="$runs" 'BEGIN { print 3 + 4 * i / n }')"
    before=$(started)
    /usr/bin/time -o "$out/cost" -f '%e %U %S %M' "${command[@]}" >"$out/log" 2>&1 || { tail -n 20 "$out/log" >&2; exit 1; }
    echo $(($(started) - before)) >>"$out/cost"
    kill -INT $!
    wait $! || [ $? = 130 ] || { cat "$out/load.json" >&2; exit 1; }
}

for run in $(seq "$runs"); do
    once script "$run" by_hand
    [ -z "${BASELINE:-}" ] || once baseline "$run" with_rappel "$BASELINE"
    once rappel "$run" with_rappel "$rappel"
done
python3 "$bench/etcd-summary.py" "$here/runs"
