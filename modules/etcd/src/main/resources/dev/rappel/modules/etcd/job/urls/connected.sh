# shellcheck shell=sh
# Prints the address of each client that is connected to one of the ports in $@, apart from etcd itself and SSH tunnels
sockets=$(ss -Htnp state established 2>/dev/null) || sockets=$(proc_sockets 01) || exit
# A gateway or gRPC proxy is named etcd too, so the member is identified as the process that has accepted the connections.
member=none
while read -r _ _ address _ users; do
  case " $* " in *" ${address##*:} "*) case $users in *'"etcd"'*) member=${users%%fd=*} ;; esac ;; esac
done <<X
$sockets
X
own=' '
while read -r _ _ address _ users; do
  case $users in "$member"* | *'"sshd'*) own="$own$address " ;; esac
done <<X
$sockets
X
while read -r _ _ address client _; do
  case " $* " in *" ${address##*:} "*) ;; *) continue ;; esac
  case $own in *" $client "*) ;; *) echo "${client%:*}" ;; esac
done <<X
$sockets
X
