# Sets shutdown to whether the host is going down, as a name of ShutdownState, and system_state to the answer of
# is-system-running. Needs no privileges. A shutdown moves from scheduled to delayed to stopping, and the checks are in
# that order so that none is missed in between.
read_shutdown_state() {
  shutdown=NONE system_state=''
  [ -d /run/systemd/system ] || return 0
  [ ! -e /run/systemd/shutdown/scheduled ] || shutdown=SCHEDULED
  # While an inhibitor delays a shutdown, only logind knows of it. The query would start a logind that is not running.
  # Since version 236, systemd keeps a link for each unit that runs.
  if [ -S /run/dbus/system_bus_socket ] &&
    { [ -L /run/systemd/units/invocation:systemd-logind.service ] || systemctl -q is-active systemd-logind.service; }; then
    case $(busctl --timeout=5 get-property org.freedesktop.login1 /org/freedesktop/login1 \
      org.freedesktop.login1.Manager PreparingForShutdown) in
    'b true') shutdown=DELAYED ;;
    'b false') ;;
    *) [ $shutdown != NONE ] || shutdown=UNKNOWN ;;
    esac
  fi
  system_state=$(systemctl is-system-running) || :
  case $system_state in
  stopping) shutdown=STOPPING ;;
  running | degraded | maintenance) ;;
  # Older versions of systemd report a boot that has not finished even during a shutdown.
  initializing | starting) case $(systemctl list-jobs --no-legend --full) in *' shutdown.target '*) shutdown=STOPPING ;; esac ;;
  *) [ $shutdown != NONE ] || shutdown=UNKNOWN ;;
  esac
} 2>/dev/null

shutdown_state() { read_shutdown_state && echo "$shutdown"; }
