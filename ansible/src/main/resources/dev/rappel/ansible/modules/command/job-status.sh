# Prints the directory of job $1, and a line with "missing", "running", "lost" or its status file. Then repeats its output.
# shellcheck shell=sh
# include: process-evidence.sh
job=$HOME/.rappel-async/$1
printf '%s\n' "$job"

# Jobs of earlier versions have no dot in their name, and hold no lock. Some file systems have no locks.
has_lock() {
  case ${job##*/} in j.*) [ ! -f "$job/out" ] || flock -n -s -E 0 0 2> /dev/null < "$job/out" ;; *) false ;; esac
}

has_ended() {
  if has_lock; then
    holders_have_ended "$job/out"
  else
    [ -f "$job/status" ] || [ "$(stat -c %Y -- "$job")" -lt "$(sed -n 's/^btime //p' /proc/stat)" ]
  fi
}

# The SIGKILL at the time limit does not reach the processes of other users.
has_exited() { [ -s "$job/status" ] && read -r status _ < "$job/status" && [ "$status" != 137 ]; }

if [ ! -d "$job" ]; then
  echo missing
elif ! has_exited && ! has_ended; then
  echo running
elif [ ! -s "$job/status" ]; then
  echo lost
else
  cat -- "$job/status" "$job/out" && cat -- "$job/err" >&2
fi
