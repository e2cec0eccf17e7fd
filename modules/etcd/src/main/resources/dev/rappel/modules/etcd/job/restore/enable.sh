# shellcheck shell=sh
# Lets the unit $1 start with its host.
# include: durable-units.sh
systemctl enable -- "$1" && flush_unit_links
