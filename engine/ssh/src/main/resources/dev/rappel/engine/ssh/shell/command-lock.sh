# shellcheck shell=sh
# Functions for command locks; see CommandLock. The file is named rappel-command.PID.START.NONCE.lock, after its shell.
for rappel_locks in /run/lock /dev/shm; do
  # shellcheck disable=SC3017 # dash, bash and BusyBox have -k
  [ ! -k "$rappel_locks" ] || break
done
rappel_locks=${test_lock_directory:-$rappel_locks}/rappel-command

# $1 is PID.START.NONCE. A host on which the file cannot be created must still be repairable.
rappel_lock_command() {
  rappel_command_lock=$rappel_locks.$1.lock
  command exec 8>"$rappel_command_lock" && flock -w 5 8
} 2>/dev/null

# Returns $1. A daemon that the script has started keeps only a deleted file.
rappel_unlock_command() {
  rm -f -- "$rappel_command_lock" 2>/dev/null
  exec 8>&-
  return "$1"
}
