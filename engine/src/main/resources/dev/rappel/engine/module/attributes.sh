# shellcheck shell=sh
# Gives the file $2 the owner, mode, ACL, capabilities and SELinux label of the file $1. Other extended attributes, such
# as an IMA signature, describe the old content.
take_attributes() (
  model=$(readlink -f -- "$1") || exit
  # First, because it clears capabilities and the setuid bit.
  chown "$(stat -c %u:%g -- "$model")" -- "$2" || exit
  PATH=$PATH:/usr/sbin:/sbin
  # Some versions of the cp of uutils empty the target.
  has_gnu_cp() { case $(cp --version) in *GNU*) ;; *) false ;; esac; }
  # The new file may have inherited an ACL from its directory that the old one does not have.
  case $(ls -ld -- "$model" "$2") in *[-xtT]+\ *)
    if has_gnu_cp; then
      cp --attributes-only --preserve=mode -- "$model" "$2"
    else
      getfacl -cnp -- "$model" | setfacl --set-file=- -- "$2"
    fi 2>/dev/null
    ;;
  esac
  chmod "$(stat -c %a -- "$model")" -- "$2" || exit
  if command -v getcap > /dev/null; then
    capabilities=$(getcap "$model" 2>/dev/null)
    [ -z "$capabilities" ] || setcap "${capabilities#"$model" }" "$2" || exit
  elif [ -x "$model" ] && has_gnu_cp; then
    # Without libcap's tools, capabilities can only be copied along with the other extended attributes.
    cp --attributes-only --preserve=xattr -- "$model" "$2" 2>/dev/null
  fi
  [ ! -e /sys/fs/selinux/enforce ] || [ "$(stat -c %C -- "$model")" = "$(stat -c %C -- "$2")" ] ||
    chcon --reference="$model" -- "$2"
)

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
