# shellcheck shell=sh
# Lists the etcd members of this host. Needs no privileges; `requiring` is defined before it.
# $1: the configured unit; $2…: units that are about to be interrupted.
# Output:
#   member KIND UNIT STATE PROCESS
#     KIND: unit, pod (a static pod) or other (a container, or a process outside any unit)
#     STATE: active, changing (starting, stopping, or a job or shutdown is pending) or stopped
#     PROCESS: yes if an etcd server process was found, else no
#   affected UNIT
#     a unit that goes down with the interrupted ones; printed only if there is a member
configured=$1
shift
nl='
'
servers='' proxies=' '
for p in /proc/[0-9]*; do
  read -r name <"$p/comm" || continue
  case $name in etcd | etcd[0-9]* | etcd[-_.][0-9]* | etcd-v[0-9]*) ;; *) continue ;; esac
  where=other
  while IFS= read -r line; do
    case $line in
    *kubepods*pod*)
      # A static pod's UID is a hash without dashes. Any other pod is a workload of the cluster.
      uid=${line##*pod}
      uid=${uid%%[!0-9a-f]*}
      if [ ${#uid} = 32 ]; then where=pod; else where=; fi
      break
      ;;
    */docker/* | */docker-*.scope* | */libpod-*) [ "${line%.service*}" = "$line" ] || where=${line%.service*}.service ;;
    */user@*.service/*) break ;;
    *.service*) where=${line%.service*}.service ;;
    esac
  done <"$p/cgroup"
  where=${where##*/}
  case $(tr '\0' ' ' <"$p/cmdline") in
  *' gateway '* | *' grpc-proxy '*) proxies="$proxies$where " ;;
  *) case $nl$servers in *"$nl$where$nl"*) ;; *) servers=$servers$where$nl ;; esac ;;
  esac
done 2>/dev/null

# Sets id, load and state.
show() {
  id=$1 load='' active='' job=''
  while IFS='=' read -r key value; do
    case $key in Id) id=$value ;; LoadState) load=$value ;; ActiveState) active=$value ;; Job) job=$value ;; esac
  done <<X
$(systemctl show -p Id,LoadState,ActiveState,Job -- "$1" 2>/dev/null)
X
  case $active/${job:-0} in
  active/0 | reloading/0) state=active ;;
  inactive/0 | failed/0 | /0) state=stopped ;;
  *) state=changing ;;
  esac
}

found=
member() {
  if [ -z "$found" ]; then
    found=yes halting=
    if [ -e /run/systemd/shutdown/scheduled ] || [ "$(systemctl is-system-running 2>/dev/null)" = stopping ]; then halting=yes; fi
  fi
  if [ -n "$halting" ]; then set -- "$1" "$2" changing "$4"; fi
  echo "member $*"
}

show "$configured"
own=$id own_load=$load own_state=$state
IFS=$nl
set -f
for where in $servers; do
  IFS=' '
  case $where in
  pod) member pod "$own" active yes ;;
  other) [ "$own_state" != stopped ] || member other "$own" active yes ;;
  *) show "$where" && member unit "$id" "$state" yes ;;
  esac
done
IFS=" $nl"
set +f
case $nl$servers$proxies in
*"$nl$own$nl"* | *" $own "* | *"${nl}pod$nl"*) ;;
*)
  if [ "$own_load" = loaded ]; then
    member unit "$own" "$own_state" no
  elif [ -f /etc/kubernetes/manifests/etcd.yaml ]; then
    member pod "$own" changing no
  fi
  ;;
esac

[ -n "$found" ] || exit 0
for unit; do
  show "$unit"
  { echo "$id" && requiring "$id"; } | sed 's/^/affected /'
done
