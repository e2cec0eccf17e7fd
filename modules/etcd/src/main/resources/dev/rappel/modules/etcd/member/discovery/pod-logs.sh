# shellcheck shell=sh
# The container logs of a static pod. The kubelet writes one for each start, to NAMESPACE_NAME-NODE_UID/CONTAINER/N.log.

# Prints the namespace, the name and the first container's name of manifest $1.
pod_names() {
  sed "s/\r\$//; /^ *\(#\|\$\)/d; s/- /  /; s/[:\"']/ /g; s/^ */&|/; s/| */|/; s/\(|[^ ]*\) *\([^ ]*\).*/\1|\2/" -- "$1" | {
    section='' level='' namespace='' name='' first=''
    while IFS='|' read -r indent key value || [ -n "$key" ]; do
      if [ -z "$indent" ] || [ "$section/$key" = spec/containers ]; then
        section=$key level=''
      elif [ "$indent" = "${level:=$indent}" ]; then
        case $section/$key in
        metadata/namespace) namespace=$value ;;
        metadata/name) name=$value ;;
        containers/name) first=${first:-$value} ;;
        esac
      fi
    done
    echo "${namespace:-default} ${name:-etcd} ${first:-etcd}"
  }
}

# Sets log_prefix and container from manifest $1.
locate_logs() {
  # shellcheck disable=SC2046 # three words
  set -- $(pod_names "$1")
  log_directory=$(kubelet_setting podLogsDir)
  log_prefix=${log_directory:-/var/log/pods}/$1_$2- container=$3
}

# Prints the pod's logs, newest first. All static pods end in the node's name, so a longer name is another pod's, such
# as etcd-events.
pod_logs() {
  # shellcheck disable=SC2012 # Kubernetes names need no quoting
  ls -td "$log_prefix"*_*/"$container"/[0-9]*.log 2>/dev/null | {
    shortest='' logs=''
    while IFS= read -r log; do
      directory=${log%/*/*}
      if [ -z "$shortest" ] || [ ${#directory} -lt "$shortest" ]; then shortest=${#directory} logs=''; fi
      [ ${#directory} != "$shortest" ] || logs="$logs$log
"
    done
    printf %s "$logs"
  }
}

# Prints the end of log $1, without the runtime's prefix on each line.
print_log() { sed 's/^[^ ]* std[a-z]* [FP] //' -- "$1" | tail -n 400; }
