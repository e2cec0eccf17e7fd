# shellcheck shell=sh
# Prints the address of each client that is connected to one of the ports in $@, apart from etcd itself and SSH tunnels
sockets=$(ss -Htnp state established 2>/dev/null) || sockets=$(proc_sockets 01) || exit
own=' '
while read -r _ _ address _ users; do
  case $users in *'"etcd"'* | *'"sshd'*) own="$own$address " ;; esac
done <<X
$sockets
X
while read -r _ _ address client _; do
  case " $* " in *" ${address##*:} "*) ;; *) continue ;; esac
  case $own in *" $client "*) ;; *) echo "${client%:*}" ;; esac
done <<X
$sockets
X
