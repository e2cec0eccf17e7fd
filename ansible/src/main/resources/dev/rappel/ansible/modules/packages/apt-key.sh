# shellcheck shell=sh
# $1 is the operation and $2 the keyring, or nothing for all of apt's; further parameters are listed at each operation.
# include: durable.sh
operation=$1 keyring=$2
shift 2
export APT_KEY_DONT_WARN_ON_DANGEROUS_USAGE=1
apt_key() { apt-key ${keyring:+--keyring "$keyring"} "$@"; }
# apt-key creates a missing keyring even to list it.
exists() { [ -z "$keyring" ] || [ -e "$keyring" ]; }
case $operation in
list)
  if ! command -v apt-key > /dev/null || ! command -v gpg > /dev/null; then echo unavailable=yes; exit 0; fi
  echo "me=$(id -u)"
  ! command -v gpg-agent > /dev/null || echo agent=yes
  exists || { echo missing=yes; exit 0; }
  apt_key adv --list-public-keys --with-colons
  ;;
show) # key in base64
  home=$(mktemp -d) || exit
  trap 'rm -rf "$home"' EXIT
  printf %s "$1" | base64 -d | gpg --homedir "$home" --batch --with-colons --import-options show-only --import
  ;;
export) # ID; prints the key in base64
  key=$(apt_key export "$1") && printf '%s\n' "$key" | base64 -w 0
  ;;
add) # key in base64
  printf %s "$1" | base64 -d | apt_key add -
  ;;
delete) # ID
  ! exists || apt_key del "$1"
  ;;
remove-empty) [ -s "$keyring" ] || rm -f "$keyring" "$keyring~" ;;
esac || exit
case $operation in add | delete | remove-empty) flush "${keyring:-/etc/apt/trusted.gpg}" /etc/apt/trusted.gpg.d ;; esac
