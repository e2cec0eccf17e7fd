# shellcheck shell=sh
# The functions of durable.sh, and one for the links that systemctl enable and disable change without flushing them.
# include: durable.sh
flush_unit_links() { fsync /etc/systemd/system/*/ /etc/systemd/system 2>/dev/null || :; }
