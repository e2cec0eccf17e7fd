# shellcheck shell=sh
# Prints the address of each client that is connected to one of the ports in $@, apart from etcd itself and SSH tunnels
own=$(ss -Htnp state established 2>/dev/null | sed -n '/"etcd"\|"sshd/p' | tr -s ' ' | cut -d ' ' -f 3)
for port; do
  ss -Htn state established "( sport = :$port )" 2>/dev/null | while read -r _ _ _ client _; do
    printf '%s\n' "$own" | grep -qxF -- "$client" || echo "${client%:*}"
  done
done
