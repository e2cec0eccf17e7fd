# shellcheck shell=sh
if [ -f /var/lib/dpkg/status ] && command -v apt-get > /dev/null; then echo manager=APT
elif command -v zypper > /dev/null; then echo manager=ZYPPER
elif command -v dnf > /dev/null || command -v yum > /dev/null; then echo manager=DNF
fi
