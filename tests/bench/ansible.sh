#!/bin/sh
# Measures an Ansible playbook that has nothing left to change, with Rappel and with ansible-playbook (pipelining on) in turn.
# The first run of each is not counted. The arguments go to both programs:
#
#   tests/bench/ansible.sh PLAYBOOK -i INVENTORY        RUNS=5 by default
set -eu
rappel=$(dirname "$0")/../../rappel
runs=${RUNS:-5}
results=$(mktemp -d)
trap 'rm -rf "$results"' EXIT
export ANSIBLE_PIPELINING=True

# Appends the milliseconds that a command takes to the file named first.
measure() {
    file=$results/$1
    shift
    start=$(date +%s%3N)
    "$@" </dev/null >"$results/output" 2>&1 || { tail -n 20 "$results/output" >&2; exit 1; }
    echo $(($(date +%s%3N) - start)) >>"$file"
}

median() { tail -n +2 "$results/$1" | sort -n | sed -n "$(((runs + 1) / 2))p"; }

for _ in $(seq 0 "$runs"); do
    measure rappel "$rappel" run --yes --ansible "$@"
    measure ansible ansible-playbook "$@"
done
awk -v ours="$(median rappel)" -v theirs="$(median ansible)" -v runs="$runs" \
    'BEGIN { printf "median of %d: rappel %.2f s, ansible-playbook %.2f s, ratio %.1f\n", runs, ours / 1000, theirs / 1000, theirs / ours }'
