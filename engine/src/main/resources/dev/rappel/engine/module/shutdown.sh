# Prints whether the host is going down, as a name of ShutdownState. Needs no privileges. A shutdown moves from scheduled
# to delayed to stopping, and the checks are in that order so that none is missed in between.
shutdown_state() (
  state=NONE
  [ -d /run/systemd/system ] || { echo $state; exit; }
  [ ! -e /run/systemd/shutdown/scheduled ] || state=SCHEDULED
  # While an inhibitor delays a shutdown, only logind knows of it. The query would start a logind that is not running.
  if [ -S /run/dbus/system_bus_socket ] && systemctl -q is-active systemd-logind.service; then
    case $(busctl --timeout=5 get-property org.freedesktop.login1 /org/freedesktop/login1 \
      org.freedesktop.login1.Manager PreparingForShutdown) in
    'b true') state=DELAYED ;;
    'b false') ;;
    *) [ $state != NONE ] || state=UNKNOWN ;;
    esac
  fi
  case $(systemctl is-system-running) in
  stopping) state=STOPPING ;;
  running | degraded | maintenance) ;;
  # Older versions of systemd report a boot that has not finished even during a shutdown.
  initializing | starting) case $(systemctl list-jobs --no-legend --full) in *' shutdown.target '*) state=STOPPING ;; esac ;;
  *) [ $state != NONE ] || state=UNKNOWN ;;
  esac
  echo $state
) 2>/dev/null
