# shellcheck shell=sh
# Prints "own ADDRESS" for each address of this host, and "name NAME ADDRESS" for each address of the host names $1…
own_addresses own
lookups=
for name; do
  {
    addresses=$(resolve_name "$name" 10) || exit
    while read -r address _; do [ -z "$address" ] || printf 'name %s %s\n' "$name" "$address"; done <<X
$addresses
X
  } &
  lookups="$lookups $!"
done
for lookup in $lookups; do wait "$lookup" || exit; done
