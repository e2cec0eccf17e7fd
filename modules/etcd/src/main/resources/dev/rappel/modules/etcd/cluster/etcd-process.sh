# shellcheck disable=SC2034 # variables are shared with the scripts that this one is joined to
# shellcheck disable=SC2013 # lists are split into words
# shellcheck disable=SC2015
is_etcd() {
  runs=$(readlink "/proc/$1/exe") || return 1
  case "${runs##*/}" in etcd*) pid=$1 exe=$runs ;; *) return 1 ;; esac
}
find_etcd() {
  pid='' exe=''
  if [ "${1:-0}" = 0 ] || is_etcd "$1"; then return; fi
  for p in $(cat "/sys/fs/cgroup$2/cgroup.procs" "/sys/fs/cgroup/systemd$2/cgroup.procs" \
    "/sys/fs/cgroup/unified$2/cgroup.procs" 2>/dev/null); do
    if is_etcd "$p"; then break; fi
  done
}
find_pod() {
  pid='' exe='' uid=''
  for p in /proc/[0-9]*; do
    { read -r word < "$p/comm"; } 2>/dev/null && [ "$word" = etcd ] || continue
    while IFS= read -r l; do
      case $l in *pod*) l=${l##*pod} l=${l%%[!0-9a-f]*} ;; *) continue ;; esac
      # Of a static pod it is the hash of its manifest, without dashes (kubelet: config/common.go).
      if [ ${#l} = 32 ] && is_etcd "${p#/proc/}"; then uid=$l; return; fi
    done < "$p/cgroup"
  done 2>/dev/null
}
# Others that run etcd as a part of themselves, and bring its version along
managed_by() {
  for l in 'rancher/rke2 RKE2' 'rancher/k3s k3s'; do
    if [ -d "/var/lib/${l% *}/server/db/etcd" ]; then echo "${l#* }"; fi
  done
  if [ -d /var/lib/k0s/etcd/member ]; then echo k0s; fi
  if [ -d /etc/kubernetes/static-pod-resources/etcd-certs ]; then echo OpenShift; fi
}
etcd_elsewhere() {
  managed_by | sed 's/^/managed /'
  sed -n 's/^ *- --etcd-servers=/servers /p' /etc/kubernetes/manifests/kube-apiserver.yaml 2>/dev/null
  for p in /proc/[0-9]*; do
    { read -r word < "$p/comm"; } 2>/dev/null && [ "$word" = etcd ] || continue
    # A wrapper script may have that name too.
    case $(readlink "$p/exe") in '' | */etcd*) ;; *) continue ;; esac
    where="process ${p#/proc/}"
    while IFS= read -r l; do
      case $l in
      */user@*.service/*) l=${l#*/user@} where="user ${l%%.service*}"; break ;;
      *.service*) l=${l%%.service*} where="unit ${l##*/}"; break ;;
      esac
    done < "$p/cgroup"
    [ "$(readlink "$p/ns/pid")" = "$(readlink /proc/1/ns/pid)" ] || where=container
    echo "$where"
  done 2>/dev/null
}
