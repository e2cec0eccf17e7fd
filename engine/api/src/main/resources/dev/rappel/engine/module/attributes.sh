# shellcheck shell=sh
# Functions that give the new file $2 the attributes of the file $1, which it replaces. Other extended attributes than
# these, such as an IMA signature, describe the old content.

# Some versions of the cp of uutils empty the target of --attributes-only.
has_gnu_cp() { case $(cp --version) in *GNU*) ;; *) false ;; esac; }

# Copies the ACL, and sets the mode $3. The new file may have inherited an ACL that the old one does not have.
take_acl() {
  [ -n "$3" ] || return
  case $(ls -ld -- "$1" "$2") in *[-xtT]+\ *)
    if has_gnu_cp; then
      cp --attributes-only --preserve=mode -- "$1" "$2"
    else
      getfacl -cnp -- "$1" | setfacl --set-file=- -- "$2"
    fi 2>/dev/null
    ;;
  esac
  chmod "$3" -- "$2"
}

take_capabilities() { PATH=$PATH:/usr/sbin:/sbin copy_capabilities "$@"; }

copy_capabilities() {
  if command -v getcap > /dev/null; then
    capabilities=$(getcap "$1" 2>/dev/null)
    [ -z "$capabilities" ] || setcap "${capabilities#"$1" }" "$2"
  elif [ -x "$1" ] && has_gnu_cp; then
    # Without libcap's tools, capabilities can only be copied along with the other extended attributes.
    cp --attributes-only --preserve=xattr -- "$1" "$2" 2>/dev/null || :
  fi
}

# As with chown, a new owner gets no capabilities.
keep_capabilities() { [ "$(stat -c %u:%g -- "$1")" != "$(stat -c %u:%g -- "$2")" ] || take_capabilities "$1" "$2" 2>/dev/null; }

take_label() {
  [ ! -e /sys/fs/selinux/enforce ] || [ "$(stat -c %C -- "$1")" = "$(stat -c %C -- "$2")" ] ||
    chcon --reference="$1" -- "$2"
}

# Copies owner, mode, ACL, capabilities and SELinux label.
take_attributes() {
  [ ! -L "$1" ] || set -- "$(readlink -f -- "$1")" "$2"
  owner_and_mode=$(stat -c '%u:%g %a' -- "$1") || return
  # First, because it clears capabilities and the setuid bit.
  chown "${owner_and_mode% *}" -- "$2" && take_acl "$1" "$2" "${owner_and_mode#* }" &&
    take_capabilities "$1" "$2" && take_label "$1" "$2"
}

# The same for a file whose owner and mode a task has set. What the user may not set is skipped.
take_extended_attributes() {
  [ -f "$1" ] && [ ! -L "$1" ] || return 0
  take_acl "$1" "$2" "$(stat -c %a -- "$2")" || return
  keep_capabilities "$1" "$2"
  take_label "$1" "$2" 2>/dev/null || :
}

# Replaces the file $1 with the text $2, using durable.sh. A new file gets the mode 644.
write_file() (
  new=${1%/*}/.${1##*/}.rappel-new
  rm -f -- "$new"
  (umask 077 && printf %s "$2" > "$new") &&
    if [ -f "$1" ]; then take_attributes "$1" "$new"; else chmod 644 -- "$new"; fi &&
    replace_files "$new" "$1" && exit
  rm -f -- "$new"
  exit 1
)
