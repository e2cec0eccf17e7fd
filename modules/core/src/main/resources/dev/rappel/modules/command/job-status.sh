# Prints the directory of job $1, and a line with "missing", "running" or its status file. Then repeats its output.
# shellcheck shell=sh
job=$HOME/.rappel-async/$1
printf '%s\n' "$job"
if [ ! -d "$job" ]; then
  echo missing
elif [ ! -f "$job/status" ]; then
  echo running
else
  cat -- "$job/status" "$job/out" && cat -- "$job/err" >&2
fi
