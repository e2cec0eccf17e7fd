#!/bin/sh
# Downgrades three idle members from 3.7.5 to 3.6.18 in three ways, in turn: with the bundled playbook, and with the Ansible
# playbook of the manual, by Rappel and by ansible-core with pipelining. Prints the median time of each. Needs ansible-playbook.
#
#   tests/bench/downgrades.sh       RUNS=3 by default
set -eu
top=$(cd "$(dirname "$0")/../.." && pwd)
rappel=${RAPPEL:-$top/rappel}
runs=${RUNS:-3}
cache=${RAPPEL_CACHE:-$HOME/.cache/rappel}
inventory=$cache/lab/downgrades/inventory.yml
command -v ansible-playbook >/dev/null || { echo 'install ansible-core first' >&2; exit 64; }
here=$(mktemp -d)
export RAPPEL_STATE="$here/state" ANSIBLE_PIPELINING=True
trap '"$rappel" lab down --name downgrades >/dev/null 2>&1 || :; rm -rf "$here"' EXIT
cd "$here"
awk '/^```/ { fences++; next } fences == 1' "$top/docs/guides/ansible-downgrade.md" >manual.yml

quietly() { "$@" </dev/null >log 2>&1 || { tail -n 20 log >&2; exit 1; }; }

new_cluster() {
    "$rappel" lab down --name downgrades >/dev/null 2>&1 || :
    quietly "$rappel" lab up --name downgrades --to 3.6.18
    rm -rf state backups
}

# Appends the milliseconds that a command takes to the file named first.
measure() {
    file=$1
    shift
    sync
    start=$(date +%s%3N)
    quietly "$@"
    echo $(($(date +%s%3N) - start)) >>"$file"
}

median() { sort -n "$1" | sed -n "$(((runs + 1) / 2))p"; }

for _ in $(seq "$runs"); do
    new_cluster
    set -- "$cache"/releases/v3.6.18/*.tar.gz
    set -- manual.yml -i "$inventory" -e target=3.6 -e "etcd_archive=$1"
    measure bundled "$rappel" run --yes etcd-downgrade-3.7-to-3.6 -i "$inventory"
    new_cluster
    measure manual "$rappel" run --yes --ansible "$@"
    new_cluster
    quietly "$rappel" exec --yes -i "$inventory" -b -m apt -a 'name=python3 update_cache=true' etcd
    measure ansible ansible-playbook "$@"
done
awk -v bundled="$(median bundled)" -v manual="$(median manual)" -v ansible="$(median ansible)" -v runs="$runs" 'BEGIN {
    printf "median of %d: ansible-core %.1f s\n", runs, ansible / 1000
    printf "  the same playbook with rappel %.1f s, ratio %.1f\n", manual / 1000, ansible / manual
    printf "  the bundled playbook %.1f s, ratio %.1f\n", bundled / 1000, ansible / bundled
}'
