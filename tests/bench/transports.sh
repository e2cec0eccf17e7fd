#!/bin/sh
# Downgrades three members with TLS through a jump host, with each SSH transport in turn. Prints the seconds of each run, its plan
# included, and their median. RUNS=4 sets their number.
set -eu
rappel=${RAPPEL:-$(dirname "$0")/../../rappel}
inventory=${RAPPEL_CACHE:-$HOME/.cache/rappel}/lab/transports/inventory.yml
runs=${RUNS:-4}
here=$(mktemp -d)
export RAPPEL_STATE="$here/state"
trap '"$rappel" lab down --name transports >/dev/null 2>&1 || :; rm -rf "$here"' EXIT

quietly() { "$rappel" "$@" >"$here/log" 2>&1 || { tail -n 20 "$here/log" >&2; exit 1; }; }

for run in $(seq "$runs"); do
    for transport in sshj ssh; do
        # New hosts, so that each run uploads the binaries.
        quietly lab down --name transports
        quietly lab up --name transports --tls --jump --to 3.6.18
        # etcd looks for a downgrade every 4 s, so the runs begin at different moments of that period.
        sleep $((run % 4))
        start=$(date +%s.%N)
        quietly run --yes etcd-downgrade-3.7-to-3.6 -i "$inventory" -e "etcd_backups=$here/backups" -e "rappel_ssh_transport=$transport"
        echo "$start $(date +%s.%N)" | awk '{ printf "%.1f\n", $2 - $1 }' >>"$here/$transport"
    done
done
for transport in sshj ssh; do
    median=$(sort -n "$here/$transport" | awk '{ t[NR] = $1 } END { print (t[int((NR + 1) / 2)] + t[int(NR / 2) + 1]) / 2 }')
    echo "$transport: median $median s of $(xargs <"$here/$transport")"
done
