# shellcheck disable=SC2016,SC2154,SC2034 # shares its variables with lib.sh, which evaluates `ending`
# Sourced by run.sh: hosts that are 100 ms away. The sequential round trips of a command are its extra time, in units of 100 ms.

# distant LAB_DIRECTORY MS: writes an inventory whose connections are delayed by MS in each direction, and prints its path.
distant() {
    copy=$here/${1##*/}-$2
    mkdir -p "$copy"
    { echo "ProxyCommand $bench/delay.py %h %p $2"; cat "$1/ssh_config"; } >"$copy/ssh_config"
    sed "s|$1/ssh_config|$copy/ssh_config|" "$1/inventory.yml" >"$copy/inventory.yml"
    echo "$copy/inventory.yml"
}

# A new cluster with the release staged, then its health check, the plan of its downgrade, and the run of that plan.
downgrade_at() { # NAME MS RUN
    etcd=${lab%/*}/bench-etcd
    "$rappel" lab down --name bench-etcd >/dev/null 2>&1 || :
    "$rappel" lab up --name bench-etcd --tls --to 3.6.18 >"$here/lab.log" 2>&1 || { cat "$here/lab.log"; exit 1; }
    measure staging "$rappel" run --yes "$work/stage.yml" -i "$etcd/inventory.yml"
    hosts_file=$(distant "$etcd" "$2")
    measure "$1-health-$2" "$rappel" run --yes etcd-health -i "$hosts_file"
    rm -f "$here/plan.json"
    measure "$1-plan-$2" "$rappel" plan etcd-downgrade-3.7-to-3.6 -i "$hosts_file" -e "etcd_backups=$here/backups" --out "$here/plan.json"
    sleep $(($3 % 4)) # etcd lowers its storage version every 4 s
    measure "$1-run-$2" "$rappel" run --yes "$here/plan.json"
}

mean() { awk '{ sum += $1 } END { print sum / NR }' "$here/$1"; }

scenario_latency() {
    ending="${ending:-:}"'; "$rappel" lab down --name bench-etcd >/dev/null 2>&1'
    for run in $(seq "${RUNS:-4}"); do
        for ms in 0 50; do
            downgrade_at rappel "$ms" "$run"
            [ -z "${OTHER:-}" ] || (rappel=$OTHER/rappel && downgrade_at other "$ms" "$run")
        done
    done
    printf '\netcd 3.7 to 3.6, 3 members with TLS, mean of %s: at 0 ms, at 100 ms, round trips\n' "${RUNS:-4}"
    for name in rappel ${OTHER:+other}; do
        for what in health plan run; do
            awk -v n="$name $what" -v near="$(mean "$name-$what-0")" -v far="$(mean "$name-$what-50")" \
                'BEGIN { printf "  %-14s %6.1f s %6.1f s %5.0f\n", n, near, far, (far - near) * 10 }'
        done
    done

    lab=$(dirname "$(distant "$lab" 50)")
    echo
    echo "At 100 ms:"
    scenario_roll
}
