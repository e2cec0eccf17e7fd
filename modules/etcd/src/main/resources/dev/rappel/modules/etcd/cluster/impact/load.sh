# shellcheck shell=sh
# Prints the load average of the last minute, and the number of CPUs.
read -r load _ </proc/loadavg && echo "$load $(grep -c '^cpu[0-9]' /proc/stat)"
