# shellcheck shell=sh
# Prints what systemd's properties of a unit do not show, then "--", then the properties.
# $1 unit; $2 whether the task needs its UnitFileState; $3 whether it may stop the unit; then the paths that a
# daemon-reload reads, if the task asks for one.
unit=$1 needs_file_state=$2 may_stop=$3
shift 3
status=$(systemctl show -- "$unit") || exit
[ $# = 0 ] || [ -z "$(changed_unit_files "$@")" ] || echo NeedDaemonReload=yes
case $status in *LoadState=loaded*) ;; *) needs_file_state=true ;; esac
# is-enabled reads the files, whereas the property is cached.
if [ "$needs_file_state" = true ]; then
  file_state=$(systemctl is-enabled -- "$unit" 2> /dev/null)
  echo "UnitFileState=${file_state#not-found}"
  # These states do not say whether the unit is enabled. --full adds a line for each link that enables it.
  case $file_state in alias | indirect)
    [ "$(systemctl is-enabled --full -- "$unit" 2> /dev/null)" = "$file_state" ] || echo has_links=yes
    ;;
  esac
  if [ -f "/etc/init.d/${unit%.service}" ] || [ -f "/etc/containers/systemd/${unit%.service}.container" ]; then
    echo generated=yes
  fi
fi
if [ "$may_stop" = true ]; then
  dependents "$unit" | while read -r dependent directive; do echo "with:$dependent=$directive"; done
fi
printf '%s\n' -- "$status"
