# Starts a command in the background, and prints the directory of its job
# shellcheck shell=sh
# $1 the time limit in seconds, then the parameters of the function rappel_command, which precedes this script.
# The job is a subshell, so that its parameters are on no command line.
# include: durable.sh
rappel_limit=$1
shift
# shellcheck disable=SC2034 # rappel_command reads it.
rappel_timeout=$(command -v timeout) || {
  echo 'a background job needs the program timeout' >&2
  exit 1
}
umask 077
mkdir -p -- "$HOME/.rappel-async" && rappel_job=$(mktemp -d "$HOME/.rappel-async/j.XXXXXXXXXXXX") || exit
# The job's processes hold a lock through their standard output, for job-status.sh.
exec 9> "$rappel_job/out"
flock 9 2> /dev/null
flush "$rappel_job/out"
(
  trap '' HUP
  rappel_start=$(date +%s)
  (rappel_command "$@") >&9 9>&- 2> "$rappel_job/err"
  rappel_status=$?
  echo "$rappel_status $rappel_start $(date +%s) $rappel_limit" > "$rappel_job/status.new" &&
    flush "$rappel_job/out" "$rappel_job/err" && replace_files "$rappel_job/status.new" "$rappel_job/status"
) < /dev/null > /dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- &
printf %s "$rappel_job"
