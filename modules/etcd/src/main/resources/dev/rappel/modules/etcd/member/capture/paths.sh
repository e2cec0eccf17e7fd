# shellcheck shell=sh
# Describes each absolute path in "$@", and the links and directories that lead to it. Fields are separated by tabs:
#   link PATH TARGET
#   entry PATH KIND MODE USER UID GROUP GID SIZE
#   real GIVEN PATH
#   certificate PATH BASE64    each certificate in the file, in order
#   password PATH
# Content is classified here, so that a private key never leaves the host.
tab=$(printf '\t')
# The PEM header, also in base64 as in a kubeconfig.
key='-----BEGIN [A-Z0-9 ]*PRIVATE KEY|LS0tLS1CRUdJTiB(QUklWQVRFIEtF|SU0EgUFJJVkFURSBLRV|FQyBQUklWQVRFIEtF)'
password="^[^#]*((passw(or)?d|secret)[a-z_-]*[\"']? *[=: ] *[^ ]|(--user[= ]|ETCDCTL_USER=|://)[^ /:]+:[^ /]+@|(--user[= ]|ETCDCTL_USER=)[^ :]+:)"

classify() {
  if [ -d "$1" ]; then kind=DIRECTORY
  elif [ ! -f "$1" ] || ! head -c 1 < "$1" > /dev/null; then kind=UNREADABLE
  elif [ "$(head -c 4 < "$1" | tr -d '\0')" = "$(printf '\177ELF')" ]; then kind=BINARY
  elif grep -aqE -e "$key" < "$1"; then kind=PRIVATE_KEY
  elif [ -s "$1" ] && ! grep -Iq '' < "$1"; then kind=OPAQUE
  else kind=TEXT
  fi 2>/dev/null
}

describe() {
  classify "$1"
  printf 'entry\t%s\t%s\t%s\n' "$1" "$kind" "$(stat -c "%a$tab%U$tab%u$tab%G$tab%g$tab%s" -- "$1")"
  case $kind in TEXT | PRIVATE_KEY) ;; *) return ;; esac
  if grep -aqiE -e "$password" < "$1"; then printf 'password\t%s\n' "$1"; fi
  # The dot ends a certificate; it is not a character of base64.
  sed -n '/^-----BEGIN CERTIFICATE-----/,/^-----END /{s/^-----END .*/./;/^-/!p;}' < "$1" | tr -d '\r\n' | tr . '\n' |
    while IFS= read -r certificate; do printf 'certificate\t%s\t%s\n' "$1" "$certificate"; done
}

seen=$tab
for given in "$@"; do
  at='' rest=${given#/} links=0
  while [ -n "$rest" ]; do
    name=${rest%%/*}
    case $rest in */*) rest=${rest#*/} ;; *) rest= ;; esac
    case $name in '' | .) continue ;; ..) at=${at%/*}; continue ;; esac
    if [ -L "$at/$name" ]; then
      links=$((links + 1))
      [ "$links" -le 40 ] || continue 2
      target=$(readlink -- "$at/$name")
      printf 'link\t%s\t%s\n' "$at/$name" "$target"
      case $target in /*) at= ;; esac
      rest=$target/$rest
      continue
    fi
    at=$at/$name
    [ -e "$at" ] || continue 2
    case $seen in *"$tab$at$tab"*) continue ;; esac
    seen=$seen$at$tab
    describe "$at"
  done
  printf 'real\t%s\t%s\n' "$given" "$at"
done
