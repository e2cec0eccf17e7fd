# shellcheck shell=sh
# Lists this host's API server and Patroni processes with their etcd settings; ProcessFinder's functions are loaded before it
# Output:
#   apiserver NAME=VALUE   an etcd flag of the API server
#   patroni PID BASE64     a configuration file of a Patroni process
#   variable PID NAME=VALUE   one of that process's variables about etcd
need grep head tr sed base64
server=$(processes kube-apiserver | head -n 1)
if [ -n "$server" ]; then
  flags_of "${server% *}"
else
  sed -n 's/^ *- --//p' /etc/kubernetes/manifests/kube-apiserver.yaml 2>/dev/null
fi | sed -n 's/^etcd-.*=/apiserver &/p'
# The brackets keep grep from finding itself.
grep -ls 'patron[i]' /proc/[0-9]*/cmdline | while read -r cmdline; do
  process=${cmdline%/*} pid=${cmdline#/proc/} pid=${pid%/*}
  config=$(tr '\0' '\n' <"$cmdline" | head -n 4 | sed -n '/\(^\|\/\)patroni\(\.py\)\{0,1\}$/{n;p;q;}')
  case $config in /*) path=$process/root$config ;; *) path=$process/cwd/$config ;; esac
  [ -n "$config" ] || path=
  for file in ${path:+"$path" "$path"/*.yml "$path"/*.yaml}; do
    if [ -f "$file" ]; then echo "patroni $pid $(base64 <"$file" | tr -d '\n')"; fi
  done
  tr '\0' '\n' <"$process/environ" | sed -n "s/^PATRONI_ETCD3\{0,1\}_\(HOSTS\{0,1\}\|URL\|PROXY\|PROTOCOL\|CERT\|USERNAME\|PASSWORD\)=/variable $pid \1=/p
    s/^PATRONI_\(NAMESPACE\|SCOPE\)=/variable $pid \1=/p"
done 2>/dev/null
exit 0
