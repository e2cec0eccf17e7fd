# shellcheck shell=sh
# Gives the file $2 the owner, mode, ACL, capabilities and SELinux label of the file $1. Other extended attributes, such
# as an IMA signature, describe the old content.
take_attributes() (
  model=$(readlink -f -- "$1") || exit
  # First, because it clears capabilities and the setuid bit.
  chown "$(stat -c %u:%g -- "$model")" -- "$2" || exit
  # Some versions of the cp of uutils empty the target.
  case $(ls -ld -- "$model") in ??????????+*)
    case $(cp --version) in *GNU*) cp --attributes-only --preserve=mode -- "$model" "$2" 2>/dev/null ;; esac
    ;;
  esac
  chmod "$(stat -c %a -- "$model")" -- "$2" || exit
  capabilities=$(PATH=$PATH:/usr/sbin:/sbin getcap "$model" 2>/dev/null)
  [ -z "$capabilities" ] || PATH=$PATH:/usr/sbin:/sbin setcap "${capabilities#"$model" }" "$2" || exit
  [ ! -e /sys/fs/selinux/enforce ] || [ "$(stat -c %C -- "$model")" = "$(stat -c %C -- "$2")" ] ||
    chcon --reference="$model" -- "$2"
)
