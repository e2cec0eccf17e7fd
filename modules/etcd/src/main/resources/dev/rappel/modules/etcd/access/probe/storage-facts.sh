# shellcheck shell=sh disable=SC2034,SC2154,SC3013,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# Describes the candidates for the member's data directory, and the free space.
data_directories='' measured_directories='' space_keywords=''

# Has report_space print the fact $1 for directory $2.
measure_later() { [ ! -d "$2" ] || space_keywords="$space_keywords$1 " measured_directories=$measured_directories$2$nl; }

# data_space KIB DIR, binary_space KIB DIR   for the directories $@, which are $measured_directories
report_space() {
  local table free
  [ $# -gt 0 ] || return 0
  # Rows are matched to directories by their order, so none may be missing.
  table=$(df -Pk -- "$@") || exit
  while [ $# -gt 0 ] && read -r _ _ _ free _; do
    fact "${space_keywords%% *}" "$free $1"
    space_keywords=${space_keywords#* }
    shift
  done <<X
${table#*"$nl"}
X
}

# data SNAPSHOT MTIME DB_BYTES open|- DIR   directory $1, with its newest raft snapshot
report_data_directory() {
  local file files time size snapshot='' snapshot_time=0 db_size=0 open=-
  [ -d "$1" ] && ! has_line "$data_directories" "$1" || return 0
  data_directories=$data_directories$1$nl
  for file in "$1"/member/snap/*-*.snap; do [ ! -f "$file" ] || snapshot=$file; done
  files=$(stat -c '%.3Y %s %n' -- ${snapshot:+"$snapshot"} "$1/member/snap/db" 2>/dev/null) || [ $? = 1 ] || exit
  while read -r time size file; do
    case $file in *.snap) snapshot_time=$time ;; */db) db_size=$size ;; esac
  done <<X
$files
X
  snapshot=${snapshot##*/}
  [ ! "$1" -ef "$open_on_host" ] || open=open
  fact data "${snapshot:--} $snapshot_time $db_size $open $1"
  measure_later data_space "$1"
}

# $@ the directories that the options name
# open_data DIR   as the process sees it
report_data() {
  local directory open_data='' open_on_host=''
  [ -z "$pid" ] || find_open_data "$pid"
  if [ -n "$open_data" ]; then
    fact open_data "$open_data"
    find_on_host "$open_data"
    open_on_host=$host_path
    set -- "$@" "$open_data"
  fi
  # etcd's default is NAME.etcd.
  if [ -n "$cwd" ] && [ -z "$container" ]; then set -- "$@" "$cwd"/*.etcd; fi
  for directory; do
    find_on_host "$directory"
    report_data_directory "$host_path"
  done
}
