# shellcheck shell=sh disable=SC2154 # set by command-lock.sh
# Prints "$1 command PID START USER" for each command lock that is held, and removes the others if it may.
for lock in "$rappel_locks".*.lock; do
  if [ ! -r "$lock" ] || [ -h "$lock" ]; then continue; fi
  shell=${lock#"$rappel_locks".}
  shell=${shell%.*.lock}
  case $shell in *[!0-9.]*) continue ;; esac
  if holders_have_ended "$lock"; then
    rm -f -- "$lock"
  else
    echo "$1 command ${shell%.*} ${shell#*.} $(stat -c %U "$lock")"
  fi
done
