# shellcheck shell=sh
# Lists this host's API server and Patroni processes with their etcd settings; ProcessFinder's functions are loaded before it
# Output:
#   apiserver NAME=VALUE   an etcd flag of the API server
#   patroni PID BASE64     a configuration file of a Patroni process
#   variable PID NAME=VALUE   one of that process's variables about etcd
#   version PID=VERSION    its version, or "replaced" if it has been installed again since its start
#   newer PID=PATH         a file that has changed since that process started
need grep head tr sed base64 stat date readlink
# Reads the version beside the program $2 of process $1. Running that program as root would trust its owner.
patroni_version() {
  root=/proc/$1/root
  program=$2
  # The interpreter of a virtual environment is a link to the system's, whose packages it does not use.
  if [ "${program##*/}" = patroni ] && link=$(readlink -- "$root$program"); then
    case $link in /*) program=$link ;; *) program=${program%/*}/$link ;; esac
  fi
  prefix=$root${program%/*}/..
  set -- "$1" "$root${program%/*}"/patroni/version.py "$prefix"/lib*/python3*/*-packages/patroni/version.py
  process_start=$(start_of "$1") number=$1 found=
  shift
  for source; do
    [ -f "$source" ] || continue
    this=$(sed -n "s/^__version__ *= *['\"]\([0-9.]*\).*/\1/p" "$source")
    [ "$(stat -c %Z -- "$source")" -le $((${process_start%.*} + 1)) ] || this=replaced
    # With several installations, the one in use is unknown.
    [ "${found:-$this}" = "$this" ] || return
    found=$this
  done
  echo "version $number=$found"
}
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
  launcher=$(tr '\0' '\n' <"$cmdline" | head -n 3 | grep '^/.*/patroni\(\.py\)\{0,1\}$' || tr '\0' '\n' <"$cmdline" | grep -m 1 '^/.*/python[0-9.]*$')
  [ -z "$launcher" ] || patroni_version "$pid" "$launcher"
  if [ -z "$config" ]; then
    inline=$(tr '\n\0' '\001\n' <"$process/environ" | sed -n 's/^PATRONI_CONFIGURATION=//p' | tr '\001' '\n' | base64 | tr -d '\n')
    [ -z "$inline" ] || echo "patroni $pid $inline"
  fi
  tr '\0' '\n' <"$process/environ" | sed -n "/^PATRONI_ETCD_\(HOSTS\{0,1\}\|URL\|PROXY\)=/{h;s/.*/variable $pid V2=/p;g;}
    s/^PATRONI_ETCD3\{0,1\}_\(HOSTS\{0,1\}\|URL\|PROXY\|PROTOCOL\|CACERT\|CERT\|USERNAME\|PASSWORD\)=/variable $pid \1=/p
    s/^PATRONI_\(NAMESPACE\|SCOPE\)=/variable $pid \1=/p"
done 2>/dev/null
exit 0
