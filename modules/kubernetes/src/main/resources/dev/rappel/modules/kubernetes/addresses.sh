# shellcheck shell=sh
# Prints "address ADDRESS" for each IP address of this host.
print_addresses() { ip -o address 2>/dev/null | awk '{ sub(/\/.*/, "", $4); print "address " $4 }'; }
