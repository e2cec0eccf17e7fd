#!/bin/sh
# Follows etcd's downgrade guide from 3.7 to 3.6 with ssh, curl and etcdctl, as fast as possible and without any check.
# $1: the lab's directory; $2, $3: the directories of the old and the new binaries; $4: a scratch directory.
set -eu
lab=$1 old=$2 new=$3 scratch=$4
hosts=$(sed -n 's/^ *HostName //p' "$lab/ssh_config")
first=$(echo "$hosts" | head -n 1)

multiplexed() {
    program=$1
    shift
    "$program" -F "$lab/ssh_config" -o ControlMaster=auto -o "ControlPath=$scratch/%h" -o ControlPersist=2m "$@"
}

ctl() {
    endpoint=$1:2379
    shift
    "$old/etcdctl" --endpoints "$endpoint" "$@"
}

status_field() { ctl "$1" endpoint status -w fields | sed -n "s/^\"$2\" : //p"; }

# Polls the path $2 of host $1 until the reply contains $3.
await() {
    polls=0
    until curl -s --noproxy '*' -m 1 "http://$1:2379/$2" | grep -q "$3"; do
        [ $((polls += 1)) -lt 3000 ] || exit 1
        sleep 0.1
    done
}

replace() {
    multiplexed ssh "$1" 'sudo sh -c "install /tmp/etcd /tmp/etcdctl /usr/local/bin && systemctl stop etcd && systemctl start --no-block etcd"'
    await "$1" readyz '^ok'
}

for host in $hosts; do
    multiplexed scp -q "$new/etcd" "$new/etcdctl" "$host:/tmp" &
done
wait
began=$(date +%s%3N)
ctl "$first" snapshot save "$scratch/snapshot.db"
echo "snapshot $(($(date +%s%3N) - began)) ms"
ctl "$first" downgrade validate 3.6
ctl "$first" downgrade enable 3.6
for host in $hosts; do await "$host" version '"storage":"3.6'; done

# A member has no leader for a moment if converting a large database has caused an election.
await "$first" readyz '^ok'
leader_id=$(status_field "$first" Leader)
for host in $hosts; do
    id=$(status_field "$host" MemberID)
    if [ "$id" = "$leader_id" ]; then
        leader=$host
    else
        successor=$id
        replace "$host"
    fi
done
ctl "$leader" move-leader "$(printf %x "$successor")"
replace "$leader"

polls=0
while ctl "$first" endpoint status -w json | grep -q '"enabled":true'; do
    [ $((polls += 1)) -lt 300 ] || exit 1
    sleep 0.2
done
for host in $hosts; do multiplexed ssh -O exit "$host"; done
