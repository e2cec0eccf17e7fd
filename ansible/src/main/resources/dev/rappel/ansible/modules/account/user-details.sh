# shellcheck shell=sh
# Prints what Ansible's user module needs beyond user.sh. $1 user, $2 password hash, $3 home or nothing, $4 key file or
# nothing, then groups by name or number.
name=$1 hash=$2 home=$3 key=$4
shift 4
for group in "$@"; do
  entry=$(getent group "$group") && echo "group:$group=${entry%%:*}"
done
if entry=$(getent passwd "$name"); then
  entry=${entry#*:*:*:*:*:}
  [ ! -d "${entry%%:*}" ] || echo old_home=yes
  home=${home:-${entry%%:*}}
else
  defaults=$(useradd -D 2>/dev/null)
  base=$(printf '%s\n' "$defaults" | sed -n 's/^HOME=//p')
  group=$(printf '%s\n' "$defaults" | sed -n 's/^GROUP=//p')
  home=${home:-${base:-/home}/$name}
  echo "default_group=$(getent group "${group:-100}" | cut -d : -f 1)"
  ! getent group "$name" > /dev/null || echo own_group=yes
fi
echo "home=$home"
[ ! -e "$home" ] || echo home_exists=yes
# The hash is compared here, so that it never leaves the host.
if entry=$(getent shadow "$name" 2>/dev/null); then
  entry=${entry#*:}
  echo "aging=${entry#*:}"
  current=${entry%%:*}
  case $current in '!'*) echo locked=yes ;; esac
  current=${current#"${current%%[!!]*}"}
  [ -n "$current" ] || echo no_password=yes
  [ "$current" != "${hash#"${hash%%[!!]*}"}" ] || echo same_password=yes
fi
if [ -n "$key" ]; then
  case $key in /*) ;; *) key=$home/$key ;; esac
  echo "hostname=$(uname -n)"
  [ ! -e "$key.pub" ] || echo "public_key=$(cat "$key.pub")"
  [ ! -e "$key" ] || echo "fingerprint=$(ssh-keygen -l -f "$key" 2>&1)"
fi
