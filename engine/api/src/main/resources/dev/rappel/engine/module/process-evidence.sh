# shellcheck shell=sh
# Decides whether a process or a command has ended. Absence from /proc is no evidence, because hidepid hides the
# processes of other users, and a user's own sshd and sudo.

processes_are_hidden() { [ ! -r /proc/1/comm ]; }

# Succeeds if the kernel reports that there is no process $1. The status of kill is the same for ESRCH and EPERM.
process_has_ended() {
  [ ! -d "/proc/$1" ] || return 1
  processes_are_hidden || return 0
  case $(LC_ALL=C && kill -0 "$1" 2>&1) in *'o such process'*) return 0 ;; esac
  return 1
}

# Succeeds if all processes that have inherited the lock on file $1 have ended, or the file has been removed. Unlike a
# PID, a lock is visible to every user, is not reused, and does not survive a reboot.
holders_have_ended() {
  [ ! -f "$1" ] || flock -n -s 0 <"$1" || [ ! -f "$1" ]
} 2>/dev/null
