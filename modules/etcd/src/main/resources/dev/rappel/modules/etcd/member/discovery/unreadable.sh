# shellcheck shell=sh disable=SC2154 # read_account sets prepared
# Prints the files that a stopped member could not open at its next start. $1 its unit, unless it runs in a container;
# then the files
need id
read_account "$1" /
# The unit may create the files, or change their owner, before it starts etcd.
[ -z "$prepared" ] || exit 0
shift
for file; do
  # Credentials and runtime directories exist only while the unit runs.
  case $file in /run/* | /var/run/*) continue ;; esac
  if [ ! -f "$file" ] || is_denied -r "$file"; then printf '%s\n' "$file"; fi
done
exit 0
