# shellcheck shell=sh disable=SC2034,SC2154,SC3013,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# Describes the binaries that are installed and staged on the host.

select_binary() { [ -x "$1" ] && is_binary "$1" && etcd_binary=$1; }

# Selects the binary that script $1 starts, by its path or by its name alone.
select_scripted_binary() {
  local candidates candidate
  # A path in an image is not the host's.
  is_script "$1" && ! grep -qwE 'docker|podman|nerdctl|rkt' < "$1" || return 1
  candidates=$(
    grep -v '^ *#' < "$1" | grep -oE "/[^ ;\"'=\$]*/etcd[-.v0-9]*( |\$)"
    grep -qE '(^|[ ;&|])etcd( |$)' < "$1" && command -v etcd
  )
  for candidate in $candidates; do
    if select_binary "$candidate"; then return 0; fi
  done
  return 1
}

# Selects the binary of the process by the path that a wrapper has started, which may lead through a version's link.
select_started_binary() {
  local started_as real="${exe% (deleted)}"
  started_as=$(tr '\0' '\n' < "/proc/$pid/cmdline" | head -n 1)
  # Earlier releases replaced the target of such a link, and kept the backups there.
  set -- "$real".[0-9]*.[0-9]*
  if [ -L "$started_as" ] && [ -e "$1" ] && [ "$started_as" -ef "$real" ]; then started_as=$real; fi
  case $started_as in /*/"${real##*/}" | /*/etcd) select_binary "$started_as" && return ;; esac
  select_binary "$real"
}

# Sets etcd_binary to the binary that the unit starts.
find_installed_etcd() {
  local word
  IFS=" ;\"'=$nl"
  set -f
  # shellcheck disable=SC2086 # whole words: an etcd may be next to an etcd_start that starts another one
  set -- $exec_start
  set +f
  IFS=$word_separators
  for word; do
    case $word in /*/etcd*) ;; *) continue ;; esac
    case ${word##*/etcd} in *[!-.v0-9]*) ;; *) select_binary "$word" && return ;; esac
  done
  [ -z "$pid" ] || { select_started_binary; return; }
  for word; do
    case $word in /*) select_scripted_binary "$word" && return ;; esac
  done
  return 1
}

# Succeeds if directory $1 has no more subdirectories than a release.
is_release_directory() {
  local entry
  for entry in "$1"/*; do
    [ ! -d "$entry" ] || [ "${entry##*/}" = Documentation ] || return 1
  done
}

# $1 a binary's name, $2 its version, $3 its path
# version_link NAME LINK TARGET   a symlink in that path whose target names the version
report_version_link() {
  local path="$3" target
  while [ -n "$path" ] && [ ! -L "$path" ]; do path=${path%/*}; done
  [ -n "$path" ] && target=$(readlink -- "$path") || return 0
  case $target in
  *"$2"[.0-9]* | *" "*) ;;
  *"$2"*)
    if is_release_directory "$path"; then fact version_link "$1 $path $target"; fi
    return
    ;;
  esac
  case $target in /*) ;; *) target=${path%/*}/$target ;; esac
  report_version_link "$1" "$2" "$target"
}

# Succeeds if $3 is a usable backup of the binary $2, whose name is $1. Without one, a plan asks for the release archive.
is_backup() {
  local recorded
  [ -x "$3" ] && [ "${3##*.}" != link ] || return 1
  # Earlier releases, when they switched a version link, could keep the new tool under the old version's name.
  if [ "$1" != etcd ] && { [ -L "$2" ] || [ -L "${2%/*}" ]; }; then
    [ "$(query_version "$1" "$3")" = "${3#"$2".}" ] || return 1
  fi
  read -r recorded 2>/dev/null < "${3%/*}/.${3##*/}.rappel-sha256" || return 0
  inspect_binary "$1" "$3"
  [ "$sha256" = "$recorded" ]
}

# $1 its name, $2 its path
# binary NAME SHA256 VERSION KEPT_VERSION,… PATH
report_binary() {
  local backup kept=''
  case $2 in /*) is_binary "$2" || return 0 ;; *) return 0 ;; esac
  for backup in "$2".[0-9]*.[0-9]*; do
    if is_backup "$1" "$2" "$backup"; then kept=$kept,${backup#"$2".}; fi
  done
  inspect_binary "$1" "$2"
  fact binary "$1 ${sha256:--} ${version:--} ${kept:--} $2"
  [ -z "$version" ] || report_version_link "$1" "$version" "$2"
}

# binary_user UNIT|process PID   runs etcd's binary or a backup of it, and so would start with the new one too
report_binary_users() {
  local process
  find_binary_users "$etcd_binary" "$etcd_binary".[0-9]*.[0-9]*
  for process in $binary_pids; do
    [ "$process" != "$pid" ] || continue
    find_supervisor "$process"
    [ "$cgroup_service" = "$unit_id" ] || fact binary_user "${cgroup_service:-process $process}"
  done
}

# read_only DIR          etcd's directory, if it is not writable
# real_directory DIR     the same with symlinks resolved, unless etcd itself is one
# missing_etcdutl PATH   where to install it, if the host has none
report_installed() {
  local name directory="${etcd_binary%/*}"
  [ -w "$directory" ] || fact read_only "$directory"
  if [ ! -L "$etcd_binary" ] && cd -P -- "$directory"; then fact real_directory "$PWD"; fi
  report_binary etcd "$etcd_binary"
  for name in etcdctl etcdutl; do
    if [ -f "$directory/$name" ]; then
      report_binary $name "$directory/$name"
    elif command -v $name > /dev/null; then
      report_binary $name "$(command -v $name)"
    elif [ $name = etcdutl ] && [ ! -e "$directory/$name" ] && [ -w "$directory" ]; then
      fact missing_etcdutl "$directory/$name"
    fi
  done
  report_binary_users
  measure_later binary_space "$directory"
}

# staged VERSION NAME SHA256
# noexec DIR             the staging directory or its nearest parent, if it is mounted so
report_staged() {
  local file directory
  for file in "$staging"/*/etcd "$staging"/*/etcdctl "$staging"/*/etcdutl; do
    # On a noexec mount, no file is executable.
    if [ ! -f "$file" ] || [ ! -x "$file" ]; then continue; fi
    inspect_binary "${file##*/}" "$file"
    directory=${file%/*}
    fact staged "${directory##*/} ${file##*/} $sha256"
  done
  directory=$staging
  while [ ! -d "$directory/" ]; do directory=${directory%/*}; done
  need findmnt
  case ,$(findmnt -n -o OPTIONS -T "$directory" 2>/dev/null), in *,noexec,*) fact noexec "$directory" ;; esac
  measure_later binary_space "$directory"
}
