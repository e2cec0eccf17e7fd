# Puts the unit in place that orders the host's packets. $1 its name, $2 its text; empty to remove it
# include: durable-units.sh
# include: attributes.sh
file=/etc/systemd/system/$1
if [ -e "$file" ]; then systemctl -q disable --now "$1" || exit; fi
if [ -z "$2" ]; then
  rm -f -- "$file" && flush_unit_links && systemctl daemon-reload
  exit
fi
write_file "$file" "$2" && systemctl daemon-reload || exit
systemctl -q enable --now "$1" || {
  journalctl -u "$1" -o cat -n 20 --no-pager | grep -v systemd >&2
  exit 1
}
flush_unit_links
