# shellcheck shell=sh disable=SC2154 # supervisors.sh sets nested_systems
# Describes this host's API server; prints nothing if it has none. $@: units that are about to be interrupted.
#   server SUPERVISOR AGE     AGE is in seconds, or - if it has no process
#   flag NAME=VALUE           only flags that hold no secret
#   ca SHA256                 of its client CA, which identifies the cluster
#   etcd SUPERVISOR AGE       an etcd process on this host
#   owner UNIT                the unit that restarts the static pods
#   resolved NAME ADDRESS     an address of a host name in --etcd-servers
#   address ADDRESS           of this host
#   peer ADDRESS              of an etcd member that the local one is connected to
#   affected UNIT             a unit that goes down with the interrupted ones
# The host's own server comes before that of a nested system.
need grep sed tr
server=$(processes kube-apiserver)
[ -z "$server" ] || server=$(printf '%s\n' "$server" | sed -n "/ $nested_systems\$/!{p;q;}; \$p")
pid=${server% *}
if [ -n "$server" ]; then
  flags=$(flags_of "$pid")
  echo "server ${server#* } $(age_of "$pid")"
else
  has_kubelet || exit 0
  manifest=$(manifest_of kube-apiserver)
  if [ -n "$manifest" ]; then
    flags=$(sed -n "s/^ *- *[\"']*--\([^\"' ]*\).*/\1/p" "$manifest" 2>/dev/null)
    echo "server pod -"
  elif systemctl -q is-enabled kube-apiserver 2>/dev/null; then
    echo "server kube-apiserver.service -"
  else
    exit 0
  fi
fi
need tail sha256sum cut sort
echo "$flags" | sed -n 's/^\(bind-address\|secure-port\|etcd-servers\|kubelet-client-certificate\|kubelet-client-key\)=/flag &/p'
ca=$(echo "$flags" | sed -n 's/^client-ca-file=//p' | tail -n 1)
for file in "$ca" "/proc/$pid/root$ca"; do
  if [ -f "$file" ] && [ -r "$file" ]; then
    echo "ca $(sed '/-----END/q' "$file" | sha256sum | cut -d ' ' -f 1)"
    break
  fi
done
etcds=$(processes etcd | while read -r etcd supervisor; do
  echo "etcd $supervisor $(age_of "$etcd")"
  port=$(flags_of "$etcd" | sed -n 's/^listen-peer-urls=.*://p')
  sockets=$(ss -Htn state established "( dport = :${port:-2380} )" 2>/dev/null) || sockets=$(proc_sockets 01) || exit
  sed -n "s/[][]//g; s/::ffff://g; s/^\([^ ]*  *\)\{3\}\([^ ]*\):${port:-2380}\( .*\)\{0,1\}\$/peer \2/p" <<X || exit
$sockets
X
done) || exit
own_addresses address
resolved=$(echo "$flags" | sed -n 's/^etcd-servers=//p' | tr , '\n' | sed -n 's|^\(.*//\)\{0,1\}\([^]:/[]*\)[:0-9/]*$|\2|p' |
  grep '[[:alpha:]]' | while read -r name; do
  addresses=$(resolve_name "$name" 10) || exit
  echo "$addresses" | while read -r address _; do [ -z "$address" ] || echo "resolved $name $address"; done
done) || exit
sort -u <<X || exit
$etcds
$resolved
X
owner=$(pod_owner)
[ -z "$owner" ] || echo "owner $owner"
print_affected "$@"
