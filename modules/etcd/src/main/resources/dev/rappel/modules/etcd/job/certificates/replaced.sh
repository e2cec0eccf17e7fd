# shellcheck shell=sh
# Prints the certificates that file $1 held before, if exchange.sh has replaced it since $2 (seconds since the epoch).
need stat sed
backup=${1%/*}/.${1##*/}.rappel-before
if [ -f "$backup" ] && [ "$(stat -c %Z -- "$backup")" -gt "$2" ]; then
  sed -n '/^-----BEGIN CERTIFICATE-----/,/^-----END CERTIFICATE-----/p' "$backup"
fi
