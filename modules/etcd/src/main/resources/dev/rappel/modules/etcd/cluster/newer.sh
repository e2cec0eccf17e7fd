# shellcheck shell=sh
# Succeeds if one of the files $2… has changed since a process started; $1 is its starttime from /proc/PID/stat.
started=$(($(sed -n 's/^btime //p' /proc/stat) + $1 / $(getconf CLK_TCK)))
shift
for file; do
  # Both terms of the start time were rounded down.
  [ "$(stat -L -c %Z -- "$file" 2>/dev/null || echo 0)" -le $((started + 1)) ] || exit 0
done
exit 1
