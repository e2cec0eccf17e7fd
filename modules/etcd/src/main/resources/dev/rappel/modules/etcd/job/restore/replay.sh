# shellcheck shell=sh
# Runs the member of replay-prepare.sh until it has applied its own removal, and prints the end of its log. Its sockets are
# files in the working directory. $1 the data directory, then the command of etcd
d=$1/restoring
shift
cd -- "$d" || exit
# shellcheck disable=SC2034 # makes pod_tool and container_tool run the server
runs_server=yes
# 3.4 exits on other architectures than amd64 without this.
ETCD_UNSUPPORTED_ARCH=$(uname -m | sed s/aarch64/arm64/)
export ETCD_UNSUPPORTED_ARCH
# The quota was enforced when the entries were accepted, and a raised alarm is among them.
"$@" --name replay --data-dir "$d/data" --logger zap --log-level error --quota-backend-bytes -1 \
  --listen-peer-urls unix://replay:1 --initial-advertise-peer-urls unix://replay:1 \
  --listen-client-urls unix://clients:1 --advertise-client-urls unix://clients:1 > "$d/log" 2>&1
tail -n 3 -- "$d/log" | cut -c 1-500
