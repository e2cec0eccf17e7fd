# shellcheck shell=sh
# Starts a new member without waiting for a quorum, and ends its right to bootstrap once it has a WAL
# $1: its unit; $2: its WAL directory; $3: the bootstrap file; $4: that file's next text; $5: seconds to wait.
# include: durable-units.sh
unit=$1 wal=$2 file=$3
has_wal() {
  for segment in "$wal"/*.wal; do [ ! -f "$segment" ] || return 0; done
  return 1
}
fail() {
  systemctl --no-block stop -- "$unit"
  printf 'why %s\n' "$1"
  exit 3
}
systemctl daemon-reload && systemctl -q enable -- "$unit" && flush_unit_links || exit
systemctl reset-failed -- "$unit" 2>/dev/null
systemctl --no-block start -- "$unit" || exit
tenths=$(($5 * 10))
until has_wal; do
  case $(systemctl show -p SubState -- "$unit") in
  *=failed | *=auto-restart) fail "it exited right after starting" ;;
  esac
  [ "$tenths" -gt 0 ] || fail "it wrote no WAL within $5s"
  tenths=$((tenths - 1))
  sleep 0.1
done
umask 022
printf %s "$4" >"$file.new" && replace_files "$file.new" "$file"
