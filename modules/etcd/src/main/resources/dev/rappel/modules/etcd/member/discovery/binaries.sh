# shellcheck shell=sh disable=SC3013
# Functions that install binaries and keep the replaced ones. The digest of a kept NAME is in .NAME.rappel-sha256.
# include: durable-copies.sh
remove_if_present() { if [ -e "$1" ] || [ -L "$1" ]; then rm -f -- "$1"; fi; }

binary_digest() {
  sum=$(nice -n 10 openssl dgst -sha256 -r 2>/dev/null < "$1" || nice -n 10 sha256sum < "$1") && sum=${sum%% *}
}

# Records the digest of the kept binary $1, which is $2 if discovery has computed it.
note_digest() {
  sum=${2-}
  [ -n "$sum" ] || binary_digest "$1" && echo "$sum" > "${1%/*}/.${1##*/}.rappel-sha256" && flush "$1" "${1%/*}/.${1##*/}.rappel-sha256"
}

forget_digest() { rm -f -- "${1%/*}/.${1##*/}.rappel-sha256"; }

# Whether the binary $1 has its recorded digest. Earlier releases recorded none.
is_intact() {
  { read -r recorded < "${1%/*}/.${1##*/}.rappel-sha256"; } 2>/dev/null || return 0
  binary_digest "$1" && [ "$sum" = "$recorded" ]
}

require_intact() {
  is_intact "$1" && return
  echo "$1 has changed since it was kept; delete it, and pass its release with -e etcd_old_archive=FILE"
  exit 1
}

# Copies the binary $1 to $2 in synchronous blocks: one large flush would delay the member's WAL. A hard link would share
# its SELinux label with the staged file, and a relabelling of /var would then keep systemd from executing it.
copy_binary() {
  (umask 077 && nice -n 10 dd if="$1" of="$2" bs=4M oflag=dsync status=none) || { rm -f -- "$2" && false; }
}

# Creates $3 from the binary $2, which is to replace $1. A kept binary is linked, so that a rollback needs no space,
# unless an earlier release has linked it to a staged one.
prepare_binary() {
  remove_if_present "$3"
  case $2 in "$1".*) ;; *) copy_binary "$2" "$3"; return ;; esac
  for staged in /var/lib/rappel/etcd/*/etcd*; do
    if [ "$2" -ef "$staged" ] && copy_binary "$2" "$3"; then return; fi
  done
  ln -L -- "$2" "$3" 2>/dev/null || copy_binary "$2" "$3"
}
