#!/bin/bash
# Gives a gigabyte of unused space back on each of three members under load, with etcdctl (all members at once, as it does by itself) and with
# rappel, each on a new cluster. Prints the longest gap without an acknowledged write, and how long it took.
#
#   tests/bench/defrag.sh      SIZE=1100 (MB) and RATE=300 (writes a second) by default
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
rappel=${RAPPEL:-$bench/../../rappel}
lab=${RAPPEL_CACHE:-$HOME/.cache/rappel}/lab/defrag
here=$(mktemp -d)
trap '"$rappel" lab down --name defrag >/dev/null 2>&1 || :; rm -rf "$here"' EXIT

etcdctl() { "$rappel" lab etcdctl --name defrag "$@"; }
fill() {
    docker exec rappel-defrag-etcd1 sh -c '
        head -c 1000000 /dev/urandom >/tmp/value
        i=0; while [ $i -lt '"${SIZE:-1100}"' ]; do i=$((i + 1)); etcdctl put big/$i </tmp/value; done >/dev/null
        rm /tmp/value; etcdctl del --prefix big/ >/dev/null'
    etcdctl compaction --physical --command-timeout=2m "$(etcdctl endpoint status -w fields | sed -n 's/^"Revision" : //p' | sort -n | tail -n 1)" >/dev/null
}
by_hand() { etcdctl defrag --command-timeout=5m; }
with_rappel() { "$rappel" run --yes "$bench/../../playbooks/etcd-defrag.yml" -i "$lab/inventory.yml"; }

for name in by_hand with_rappel; do
    TIMEFORMAT=%R
    "$rappel" lab down --name defrag >/dev/null 2>&1 || :
    "$rappel" lab up --name defrag --members 3 --etcd 3.6.18 >/dev/null 2>&1
    fill
    "$rappel" lab load --name defrag --rate "${RATE:-300}" --for "${SECONDS_OF_LOAD:-60}s" --json >"$here/load.json" &
    sleep 5
    { time "$name" >"$here/$name.log" 2>&1; } 2>"$here/time" || { tail -n 20 "$here/$name.log" >&2; exit 1; }
    wait
    python3 - "$name" "$(tail -n 1 "$here/time")" "$here/load.json" <<'P'
import json, sys
load = json.load(open(sys.argv[3]))
print(f"{sys.argv[1]:12} {float(sys.argv[2]):6.1f} s  {json.dumps(load['writes'])}", flush=True)
P
done
