# shellcheck shell=sh
# Lists this host's API server and Patroni processes with their etcd settings; ProcessFinder's functions are loaded before it
# Output:
#   apiserver NAME=VALUE   an etcd flag of the API server
#   patroni PID BASE64     a configuration file of a Patroni process
#   variable PID NAME=VALUE   one of that process's variables about etcd
#   newer PID=PATH         a file that has changed since that process started
need grep head tr sed base64 stat date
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
    [ -f "$file" ] || continue
    echo "patroni $pid $(base64 <"$file" | tr -d '\n')"
    started=$(start_of "$pid")
    # A symlink may have been switched. The extra second is for a wrapper that writes the file, and then becomes Patroni.
    for changed in "$(stat -c %Z -- "$file")" "$(stat -L -c %Z -- "$file")"; do
      [ "$changed" -le $((${started%.*} + 1)) ] || echo "newer $pid=$config${file#"$path"}"
    done
  done
  if [ -z "$config" ]; then
    inline=$(tr '\n\0' '\001\n' <"$process/environ" | sed -n 's/^PATRONI_CONFIGURATION=//p' | tr '\001' '\n' | base64 | tr -d '\n')
    [ -z "$inline" ] || echo "patroni $pid $inline"
  fi
  tr '\0' '\n' <"$process/environ" | sed -n "s/^PATRONI_ETCD3\{0,1\}_\(HOSTS\{0,1\}\|URL\|PROXY\|PROTOCOL\|CERT\|USERNAME\|PASSWORD\)=/variable $pid \1=/p
    s/^PATRONI_\(NAMESPACE\|SCOPE\)=/variable $pid \1=/p"
done 2>/dev/null
exit 0
