# shellcheck shell=sh disable=SC2034,SC2154,SC3013,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# Fetches the files that the member's start depends on, and follows their references to other files.

# The names that were handled, the files that were reported, and those whose content was
known_names='' reported_files='' fetched_files=''
stat_format='%a|%U:%G|%Y %y|%Z %z|%n'

# Prints the fact $1 with the field $2, the content of file $3 in base64, and the path $4.
report_content() { printf '%s %s ' "$1" "$2" && base64 -w0 < "$3" && printf ' %s\n' "$4" || exit; }

# Sets credentials to a line ID:SOURCE for each LoadCredential= of the unit, which systemctl does not show.
# shellcheck disable=SC2086 # a list of files
read_credentials() {
  local instance="${unit_id#*@}" node
  read -r node < /proc/sys/kernel/hostname
  credentials=$(sed -n "s/[[:space:]]*\$//; s|%i|${instance%.service}|g; s|%H|$node|g; s|%E|/etc|g; s/^ *LoadCredential *= *//p" \
    "$unit_file" $drop_ins 2>/dev/null)
}

# Sets file to the source of credential $1, if it has one. Each file of a directory is the credential ID_FILE.
find_credential_source() {
  local id source
  read_credentials
  while IFS=: read -r id source; do
    case $1 in
    "$id") [ ! -f "$source" ] || file=$source ;;
    "$id"_*) [ ! -d "$source" ] || file=${source%/}/${1#"$id"_} ;;
    esac
  done <<X
$credentials
X
}

# systemd copies these at the start, so a later change needs a restart.
report_credentials() {
  local id source
  [ -n "$pid" ] && [ -d "/proc/$pid/root/run/credentials/$unit_id" ] || return 0
  read_credentials
  while IFS=: read -r id source; do
    case $source in /*) report_files trusted "$source" "$source"/* ;; esac
  done <<X
$credentials
X
}

# Reports a file under its real path, so that an edit leaves symlinks in place. $1 its role, $2 the member's name for it
# file ROLE BASE64 PATH   ROLE is a MemberFile.Role
# link TARGET|NAME        a symlink, or a relative name
# link_stat STAT          of that symlink
report_file() {
  local file="$2"
  ! has_line "$known_names" "$2" || return 0
  known_names=$known_names$2$nl
  case $file in "/run/credentials/$unit_id/"*) find_credential_source "${file##*/}" ;; /*) ;; *) file=$cwd/$file ;; esac
  [ -f "$file" ] && [ -r "$file" ] || return 0
  if [ -L "$file" ]; then
    stat -c "link_stat $stat_format" -- "$file" && file=$(readlink -f -- "$file") || exit
  fi
  [ "$file" = "$2" ] || fact link "$file|$2"
  ! has_line "$reported_files" "$file" || return 0
  reported_files=$reported_files$file$nl
  # The process shows what a script has passed to it, unless a container engine is in between.
  if [ "$1" = trusted ] || { [ "$1" = script ] && [ -n "$pid" ] && [ -z "$container" ]; }; then
    fact file "$1  $file"
  else
    fetched_files=$fetched_files$file$nl
    report_content file "$1" "$file" "$file"
  fi
}

# $1 the role of the files $2…
report_files() {
  local role="$1" name
  shift
  for name; do
    # etcd opens these two itself, and so inside its container.
    case $role/$container in config/?* | trusted/?*) report_container_file "$role" "$name" ;; *) report_file "$role" "$name" ;; esac
  done
}

# Adds the unit's files that systemd has not loaded yet: a reload precedes the next start.
# unloaded_files
# shellcheck disable=SC2086 # lists of files
add_unloaded_files() {
  local file
  unread "$unit_id" "$unit_file" "$drop_ins"
  [ -n "$unread" ] || return 0
  fact unloaded_files yes
  case $unread in /*) unit_file=${unread%% *} ;; esac
  drop_ins=$(for file in $unread $drop_ins; do
    case $file in *.conf) printf '%s\n' "${file##*/} $file" ;; esac
  done | LC_ALL=C sort -s -u -k 1,1 | cut -d ' ' -f 2)
  environment_files=$environment_files$(sed -n 's/[[:space:]]*$//; s/^ *EnvironmentFile *= *-*//p' $unread)
}

# systemd expands wildcards in the names $@.
report_environment_files() {
  local pattern
  for pattern; do
    # shellcheck disable=SC2086 # a pattern
    if [ -f "$pattern" ]; then report_file environment "$pattern"; else report_files environment $pattern; fi
  done
}

# shellcheck disable=SC2086 # a list of files
report_unit_files() {
  add_unloaded_files
  case $unit_source in
  # Quadlet generates the unit from these again at each reload.
  *.container) report_files unit "$unit_source" "$unit_source.d"/*.conf $drop_ins ;;
  *) report_files unit "$unit_file" $drop_ins ;;
  esac
  with_lines "$environment_files" report_environment_files
  report_wrappers
}

# Reports the files that the shell code $1 reads by name.
report_script_inputs() {
  local match readers='\.|source|cat|grep|sed|awk|cut|head|tail|jq|yq' path="/[^ ;&|)\"'\`]+"
  while IFS= read -r match; do
    match=${match##*[<\"\' ]}
    case $match in /dev/* | /proc/* | /sys/* | /var/log/* | *.pid) ;; /*) report_file script "$match" ;; esac
  done <<X
$(printf '%s\n' "$1" | grep -v '^ *#' | grep -oE "(^|[ ;&|(=\`])($readers) [^;&|<>]*$path|<[ \"']*$path")
X
}

# Reports the scripts between the unit and etcd, and the files that they read.
report_wrappers() {
  local word program="${exec_start#*path=}"
  program=${program%% *}
  if [ -z "$program" ] || { [ -n "$pid" ] && [ "$program" -ef "/proc/$pid/exe" ]; }; then return; fi
  if [ "${program##*/}" = etcd ] && is_binary "$program"; then return; fi
  report_script_inputs "${exec_start#*argv\[\]=}"
  set -f
  # shellcheck disable=SC2086 # split into words
  set -- $exec_start
  set +f
  for word; do
    word=${word#path=} word=${word#argv\[\]=} word=${word%;}
    case $word in /*) is_script "$word" || continue ;; *) continue ;; esac
    report_file script "$word"
    report_script_inputs "$(cat "$word")"
  done
}

# Reports the files that etcd's options name. A configuration file may name further ones.
report_option_files() {
  with_lines "$fetched_files" find_named_paths
  if [ -n "$config_paths" ]; then
    with_lines "$config_paths" report_files config
    with_lines "$fetched_files" find_named_paths
  fi
  with_lines "$ca_paths" report_files trusted
  [ "$kind/$container" != unit/ ] || report_credentials
}

# stat STAT               of each reported file, in $stat_format. uutils has fractions of a second only in %y and %z.
# put_back TIME PATH      a rollback changed the file's inode then, but restored its content; see since.sh
report_file_times() {
  [ -z "$reported_files" ] || with_lines "$reported_files" stat -L -c "stat $stat_format" -- || exit
  file_facts put_back /run/rappel/put-back
}

# A deleted drop-in leaves no file that is newer than the process, only a newer directory.
# drop_ins_changed TIME
# manager_environ NAME=VALUE   what systemd passes to every unit, if the process has variables that its unit lacks
report_drop_in_changes() {
  local changed
  if [ -d "/etc/systemd/system/$unit_id.d" ]; then identify "/etc/systemd/system/$unit_id.d"; else identify /etc/systemd/system; fi
  changed=${file_id##*:}
  [ -n "$changed" ] && [ "${changed%.*}" -ge $((started - 1)) ] && [ -r "/proc/$pid/environ" ] || return 0
  fact drop_ins_changed "$changed"
  with_lines "$variables" unit_sets_all || systemctl show-environment | sed -n 's/^ETCD_/manager_environ &/p; s/^GO[A-Z]/manager_environ &/p'
}

unit_sets_all() {
  local variable
  for variable; do
    case $unit_properties in *"${variable%%=*}="*) ;; *) return 1 ;; esac
  done
}

# Sets original to a file's content before a translation: =BASE64, - if it did not exist, or ! if it is lost.
# $1 the file, $2 its backup, $3 the digest of that content, which early releases did not record
read_original() {
  local file
  original='!'
  if [ -z "$3" ]; then
    # A power cut could empty their backup.
    if [ -s "$2" ]; then original="=$(base64 -w0 < "$2")" || exit; elif [ ! -f "$2" ]; then original=-; fi
    return
  fi
  for file in "$2" "$1"; do
    [ "$(sha256sum 2>/dev/null < "$file")" = "$3  -" ] || continue
    original="=$(base64 -w0 < "$file")" || exit
    return
  done
}

# translation FROM TO                    the minor versions of a translation of the configuration
# translated FROM SHA256 ORIGINAL PATH   a file that it wrote
report_translations() {
  local note minor key value original_digest
  for note in /var/lib/rappel/etcd/config/"$unit_id".*; do
    [ -f "$note" ] || continue
    minor=${note#*"/config/$unit_id."} original_digest=''
    while read -r key value; do
      case $key in
      to) fact translation "$minor $value" ;;
      kept) original_digest=$value ;;
      *)
        read_original "$value" "${value%/*}/.${value##*/}.rappel-$minor" "$original_digest"
        fact translated "$minor $key $original $value"
        original_digest=''
        ;;
      esac
    done < "$note"
  done
}
