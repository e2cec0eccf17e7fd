# Prints the host's IP addresses, except those of the loopback interface.
hostname -I 2>/dev/null && exit
addresses=$(own_addresses '') || exit
for address in $addresses; do
  case $address in 127.* | ::1 | fe80:*) ;; *) echo "$address" ;; esac
done
