# Prints the machine ID on the first line, and the addresses in the format of `ip -o address`.
id=
{ read -r id </etc/machine-id; } 2>/dev/null
echo "$id"
ip -o address show scope global 2>/dev/null ||
  for address in $(hostname -I 2>/dev/null); do echo "0: unknown inet $address"; done
