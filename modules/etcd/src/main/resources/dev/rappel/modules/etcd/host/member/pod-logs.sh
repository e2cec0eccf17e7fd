# shellcheck shell=sh
# The container logs of a static pod. The kubelet writes one for each start, to NAMESPACE_NAME-NODE_UID/CONTAINER/N.log.

# Sets log_prefix and container from manifest $1.
locate_logs() {
  # shellcheck disable=SC2046 # three words
  set -- $(awk '
    { sub(/\r$/, ""); line = $0; sub(/- /, "  ", line); depth = match(line, /[^ ]/); split(line, word, /[ :"\047]+/) }
    /^ *(#|$)/ { next }
    depth == 1 { section = word[1]; level = 0; next }
    section == "spec" && word[2] == "containers" { section = "containers"; level = 0; next }
    !level { level = depth }
    depth == level && !((section, word[2]) in value) { value[section, word[2]] = word[3] }
    function or_else(found, usual) { return found == "" ? usual : found }
    END {
      print or_else(value["metadata", "namespace"], "default"), or_else(value["metadata", "name"], "etcd"),
        or_else(value["containers", "name"], "etcd")
    }' "$1")
  log_directory=$(kubelet_setting podLogsDir)
  log_prefix=${log_directory:-/var/log/pods}/$1_$2- container=$3
}

# Prints the pod's logs, newest first. All static pods end in the node's name, so a longer name is another pod's, such
# as etcd-events.
pod_logs() {
  # shellcheck disable=SC2012 # Kubernetes names need no quoting
  ls -td "$log_prefix"*_*/"$container"/[0-9]*.log 2>/dev/null | awk -F / '
    { file[NR] = $0; size[NR] = length($(NF - 2)); if (!shortest || size[NR] < shortest) shortest = size[NR] }
    END { for (i = 1; i <= NR; i++) if (size[i] == shortest) print file[i] }'
}

# Prints the end of log $1, without the runtime's prefix on each line.
print_log() { sed 's/^[^ ]* std[a-z]* [FP] //' -- "$1" | tail -n 400; }
