#!/bin/bash
# shellcheck shell=bash
# Measures an Ansible playbook that has nothing left to change, with Rappel and with ansible-playbook (pipelining on) in turn.
# The first run of each is not counted. The arguments go to both programs:
#
#   bench/ansible.sh PLAYBOOK -i INVENTORY        RUNS=5 by default
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
start=$PWD
# shellcheck source=/dev/null
. "$bench/lib.sh"
cd "$start"
unset ANSIBLE_GATHERING
arguments=("$@")

role_rappel() { "$bench/../rappel" run --yes --ansible "${arguments[@]}"; }
role_ansible() { ansible-playbook "${arguments[@]}" </dev/null; }
compare "$1" role_rappel role_ansible
