# shellcheck shell=sh
# Prints "newer" if one of the files $2… has changed since a process started; $1 is its starttime from /proc/PID/stat.
need sed stat
started=$(($(sed -n 's/^btime //p' /proc/stat) + $1 / 100))
shift
for file; do
  # Both terms of the start time were rounded down.
  [ "$(stat -L -c %Z -- "$file" 2>/dev/null || echo 0)" -le $((started + 1)) ] || echo newer
done
