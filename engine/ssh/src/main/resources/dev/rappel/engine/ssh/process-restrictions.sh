# shellcheck shell=sh
# Prints the restrictions on processes
# Each line is "$1 restriction NAME", with the name of a ProcessRestriction. $2 is the login user.
# include: process-evidence.sh
if processes_are_hidden || { [ "$2" = root ] && grep -qs '^[^ ]* /proc .*hidepid=' /proc/mounts; }; then
  echo "$1 restriction HIDDEN"
fi
[ ! -d /run/systemd/sessions ] ||
  busctl --timeout=5 get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager \
    KillExcludeUsers KillOnlyUsers KillUserProcesses 2>/dev/null | {
    read -r excluded && read -r only && read -r kills || exit 0
    # The precedence is that of logind.conf(5). Root's default exemption is not reported, and so not relied on.
    case $excluded in *"\"$2\""*) exit 0 ;; esac
    case $only/$kills in *"\"$2\""* | 'as 0/b true') echo "$1 restriction KILLED_AT_LOGOUT" ;; esac
  }
