# Prints the host's IP addresses, except those of the loopback interface.
hostname -I 2>/dev/null || ip -o address show scope global | sed 's/.* inet6\{0,1\} \([^/ ]*\).*/\1/'
