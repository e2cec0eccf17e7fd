#!/bin/bash
# Whole commands, measured side by side and in turn: rappel, the same work as one script over plain ssh, and the peers
# that are on the PATH (ansible-playbook, pyinfra). Prints medians and what each takes in proportion to rappel.
#
#   tests/bench/run.sh [idle] [more] [push] [roll] [health] [latency] [many] [fleet]   the first four without words; RUNS=5
#   ANSIBLE_RS=FILE tests/bench/run.sh many                    also measures this `ansible` of ansible-core-rs
#   OTHER=DIR tests/bench/run.sh …                             the rappel of a second checkout is measured in turn with this one
#
# Hosts are a lab's (`rappel lab up --name bench --hosts-only 3`, python3 is installed there for the peers); for `many`
# and `fleet` they are addresses 127.1.* of an sshd in its own network namespace (needs root, iproute2 and openssh-server).
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=lib.sh
. "$bench/lib.sh"
# shellcheck source=latency.sh
. "$bench/latency.sh"
[ $# -gt 0 ] || set -- idle more push roll

case " $* " in *" idle "* | *" more "* | *" push "* | *" roll "* | *" latency "*) lab_up ;; esac
for scenario; do
    "scenario_$scenario"
done
