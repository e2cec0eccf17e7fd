# shellcheck shell=sh
# Prints "own ADDRESS" for each address of this host, and "name NAME ADDRESS" for each address of the host names $1…
{ ip -o addr show 2>/dev/null | awk '{ sub("/.*", "", $4); print $4 }'; hostname -I 2>/dev/null | tr ' ' '\n'; } | sed -n 's/^./own &/p'
for name; do
  timeout 10 getent ahosts "$name" | while read -r address _; do printf 'name %s %s\n' "$name" "$address"; done &
done
wait
