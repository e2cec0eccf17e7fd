# shellcheck shell=sh
# Prints the etcd flags of this host's Kubernetes API server as NAME=VALUE, and "started=SECONDS" if it is running.
# shellcheck disable=SC2013 # the paths contain no spaces
for comm in $(grep -lsx kube-apiserver /proc/[0-9]*/comm); do
  process=${comm%/comm}
  # Only a static pod's UID has no dashes; any other pod is a workload of the cluster.
  if grep -qs 'pod[0-9a-f]\{8\}[-_]' "$process/cgroup"; then continue; fi
  tr '\0' '\n' < "$process/cmdline" | sed -n '/^--etcd-[a-z]*$/{N;s/\n/=/;}; s/^--\(etcd-.*=\)/\1/p'
  sed 's/.*) //' "$process/stat" | awk -v ticks="$(getconf CLK_TCK)" -v now="$(date +%s.%N)" \
    -v up="$(cut -d ' ' -f 1 /proc/uptime)" '{ printf "started=%.2f\n", now - up + $20 / ticks }'
  exit 0
done
sed -n 's/^ *- --\(etcd-.*=\)/\1/p' /etc/kubernetes/manifests/kube-apiserver.yaml 2>/dev/null
exit 0
