# shellcheck shell=sh disable=SC2034,SC2154,SC3013,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# Describes the member's process.

# Its working directory, its arguments on one line, and its variables
cwd='' command_line='' variables=''

# user UID             who runs the probe
report_user() {
  local user="${rappel_id:-$(id)}"
  user=${user#uid=}
  fact user "${user%%[!0-9]*}"
}

# Sets ticks to when process $1 started, in hundredths of a second since the kernel's boot.
read_start() {
  local stat
  ticks=0
  read -r stat 2>/dev/null < "/proc/$1/stat" || return 1
  # shellcheck disable=SC2086 # the fields after the name, which may hold anything
  set -- ${stat##*) }
  ticks=${20:-0}
}

# Sets started to when the member started, in whole seconds since the epoch. The start of a new process relates ticks
# to the clock, because in LXC /proc/uptime is the container's.
# clock TIME           seconds since the epoch
# age TICKS            of the main process: a wrapper script may have read its files long before it started etcd
# process_age TICKS    of etcd itself
report_clock() {
  local now clock
  now=$(read_start self; printf '%s ' "$ticks"; exec date +%s.%N) || exit
  # BusyBox has no %N.
  clock=${now#* } clock=${clock%.%N} now=${now%% *}
  fact clock "$clock"
  [ -n "$pid" ] || return 0
  fact process_age $((now - start_ticks))
  read_start "$main_pid" || ticks=$start_ticks
  fact age $((now - ticks))
  started=$((${clock%.*} - (now - ticks) / 100))
}

# cmdline ARGUMENT     for each line of $1; an empty argument counts
report_arguments() {
  local argument
  while IFS= read -r argument; do
    fact cmdline "$argument"
    command_line="$command_line $argument"
  done <<X
$1
X
}

# environ NAME=VALUE   for those of the variables $@ that configure etcd or Go
report_variables() {
  local variable
  for variable; do
    case $variable in ETCD_* | GO[A-Z]*=*) fact environ "$variable" && variables=$variables$variable$nl ;; esac
  done
}

# pid PID, start_ticks TICKS, exe PATH, cwd PATH, owner UID:GID
report_process() {
  local text field id user=''
  read_start "$pid"
  start_ticks=$ticks
  if [ "/proc/$pid/cwd" -ef / ]; then cwd=/; else cwd=$(readlink "/proc/$pid/cwd"); fi
  fact pid "$pid"
  fact start_ticks "$start_ticks"
  fact exe "$exe"
  fact cwd "$cwd"
  # A lower status means that the file cannot be read, which report_access explains.
  text=$(tr '\0' '\n' < "/proc/$pid/cmdline") || [ $? -lt 126 ] || exit
  report_arguments "$text"
  read_flat "/proc/$pid/environ"
  case $flat in *ETCD_* | *GO[A-Z]*)
    text=$(tr '\0' '\n' < "/proc/$pid/environ") || [ $? -lt 126 ] || exit
    with_lines "$text" report_variables
    ;;
  esac
  while read -r field _ id _; do
    case $field in Uid:) user=$id ;; Gid:) fact owner "$user:$id" && break ;; esac
  done < "/proc/$pid/status"
} 2>/dev/null

# Reports why the facts about process $1 may be incomplete. Call it after collecting them.
# unreadable PID, exited PID
report_access() {
  true < "/proc/$1/environ" || fact unreadable "$1"
  read_flat "/proc/$1/cmdline"
  [ -n "$flat" ] || fact exited "$1"
} 2>/dev/null

# Sets config_paths, data_paths and ca_paths to whatever follows the names of those options in the process, in the
# unit, or in the files $@. These are only candidates to fetch: MemberConfig decides which of them count.
find_named_paths() {
  local matches
  config_paths='' data_paths='' ca_paths=''
  matches=$(grep -hoE "(config-file|ETCD_CONFIG_FILE|data-dir|ETCD_DATA_DIR|trusted-ca-file|TRUSTED_CA_FILE)[=: ]+[\"']{0,2}[^[:space:]\"']+" - "$@" <<X
$command_line
$variables
$unit_properties
X
  ) || [ $? -lt 126 ] || exit
  with_lines "$matches" keep_named_paths
}

keep_named_paths() {
  local match path
  for match; do
    path=${match#*[=: ]}
    while :; do case $path in [=:\ \"\']*) path=${path#?} ;; *) break ;; esac; done
    # In a shell's command, an operator may follow.
    [ -e "$path" ] || path=${path%%[\;\&\|\)]*}
    case $match in
    config* | ETCD_CONFIG*) config_paths=$config_paths$path$nl ;;
    data* | ETCD_DATA*) data_paths=$data_paths$path$nl ;;
    # In a YAML flow mapping, a comma or a brace follows.
    *) ca_paths=$ca_paths${path%[,\}]}$nl ;;
    esac
  done
}
