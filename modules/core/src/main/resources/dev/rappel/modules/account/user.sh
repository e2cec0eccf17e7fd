# Users of the host's own. $1 what to do, $2 user; what follows stands at each part.
# include: durable-trees.sh
what=$1 n=$2
shift 2
# The account tools flush their new files, but not the renames.
[ "$what" = look ] || trap 'flush /etc' EXIT
kept=/var/lib/rappel/account/$n.${rappel_change:-0}
# The hash and, after it, when the password ages: the fields of shadow(5) behind the name.
shadow_of() {
  l=$(getent shadow "$n" 2>/dev/null)
  printf %s "${l#*:}"
}
# Keeps them for the way back; only root may read them.
keep() (
  umask 077
  [ -s "$kept" ] || { mkdir -p "${kept%/*}" && shadow_of > "$kept" && flush "$kept"; }
)
forget() {
  flush /etc
  rm -f "$kept"
  rmdir "${kept%/*}" /var/lib/rappel 2>/dev/null
  flush "$kept"
}
setting() { sed -n "s/^$1[[:space:]]*//p" /etc/login.defs /usr/etc/login.defs 2>/dev/null | head -n 1; }
case $what in
look) # hash, home, file of an SSH key or nothing, groups that must be there
  # The hash is compared here, so that no other one leaves the host.
  hash=$1 home=$2 key=$3
  shift 3
  echo "me=$(id -u)"
  l=$(getent passwd "$n")
  rc=$?
  # 2 is for an entry that is not there: getent(1).
  case $rc in 0 | 2) ;; *) exit $rc ;; esac
  echo "passwd=$l"
  # Without user groups, as on SUSE, useradd gives a new user a shared primary group.
  if [ -z "$l" ] && ! getent group "$n" > /dev/null && ! setting USERGROUPS_ENAB | grep -qi '^yes'; then
    g=$(useradd -D 2>/dev/null | sed -n 's/^GROUP=//p')
    [ -z "$g" ] || echo "shared_group=$(getent group "$g" | cut -d : -f 1)"
  fi
  echo "namesake=$(getent group "$n" | cut -d : -f 3)"
  l=${l#*:*:*:}
  echo "group=$(getent group "${l%%:*}" | cut -d : -f 1)"
  l=${l#*:*:} home=${home:-${l%%:*}}
  home=${home:-/home/$n}
  [ ! -d "$home" ] || echo home=there
  if [ -n "$key" ]; then
    case $key in /*) ;; *) key=$home/$key ;; esac
    [ ! -d "${key%/*}" ] || echo ssh=there
    [ ! -e "$key" ] || echo "key=$(cat "$key.pub" 2>/dev/null)"
  fi
  for g in "$@"; do getent group "$g" > /dev/null || echo "missing:$g="; done
  while IFS=: read -r g _ _ all; do
    case ,$all, in *,"$n",*) echo "in:$g=" ;; esac
  done < /etc/group
  l=$(shadow_of)
  [ "${l%%:*}" != "$hash" ] || echo password=same
  ;;
new) # group or nothing, options of useradd
  g=$1
  shift
  # Without -g, useradd refuses where there is a group of the user's name.
  [ -n "$g" ] || ! getent group "$n" > /dev/null || g=$n
  [ -z "$g" ] || set -- -g "$g" "$@"
  useradd -M "$@" "$n"
  ;;
change) # options of usermod
  usermod "$@" "$n"
  ;;
password) # hash; never an argument of a program, which all users could see
  keep && printf '%s:%s\n' "$n" "$1" | chpasswd -e
  ;;
home) # folder, then perhaps the skeleton and a umask
  [ ! -d "$1" ] || exit 0
  mkdir -p -- "${1%/*}/" && mkdir -m 700 -- "$1" || exit
  [ ! -d "${2:-/etc/skel}" ] || cp -R ${2:+--preserve=mode} -- "${2:-/etc/skel}/." "$1" || exit
  # As useradd(8) does it by login.defs(5), which SUSE has below /usr/etc.
  mode=$(setting HOME_MODE) mask=${3:-$(setting UMASK)}
  [ -n "$mode" ] || mode=$(printf %o $((0777 & ~${mask:-022})))
  chown -R -h "$n:" "$1" && chmod "$mode" "$1" || exit
  ! command -v restorecon > /dev/null || restorecon -R "$1" || exit
  flush_tree "$1"
  ;;
key) # file, kind, length or nothing, comment or nothing
  [ ! -e "$1" ] || exit 0
  # As the user, who might have put links in the way.
  runuser -u "$n" -- mkdir -p -m 700 -- "${1%/*}" &&
    runuser -u "$n" -- ssh-keygen -q -t "$2" ${3:+-b "$3"} -N '' -C "${4:-$n@$(uname -n)}" -f "$1" || exit
  ! command -v restorecon > /dev/null || restorecon -R "${1%/*}" || exit
  flush "$1" "$1.pub"
  ;;
remove)
  keep && userdel "$@" "$n"
  ;;
remove-all)
  userdel -r "$@" "$n"
  ;;
back) # number of the first group, its name, options of useradd and usermod
  gid=$1 g=$2
  shift 2
  # A user's own group goes with the user.
  getent group "$g" > /dev/null || groupadd -g "$gid" "$g" || exit
  if getent passwd "$n" > /dev/null; then usermod -g "$g" "$@" "$n"; else useradd -M -g "$g" "$@" "$n"; fi || exit
  [ -s "$kept" ] || { forget; exit 0; }
  # There is no newline at its end, so read fails where it has read all.
  IFS=: read -r hash last min max warn idle end _ < "$kept"
  printf '%s:%s\n' "$n" "$hash" | chpasswd -e || exit
  # To chpasswd the password changed today.
  chage -d "${last:--1}" -m "${min:--1}" -M "${max:--1}" -W "${warn:--1}" -I "${idle:--1}" -E "${end:--1}" "$n" || exit
  forget
  ;;
password-back)
  [ -s "$kept" ] || exit 0
  IFS=: read -r hash last _ < "$kept"
  printf '%s:%s\n' "$n" "$hash" | chpasswd -e && chage -d "${last:--1}" "$n" && forget
  ;;
age) # options of chage
  chage "$@" "$n"
  ;;
home-back) # the old home, the new one
  [ -e "$1" ] || [ ! -d "$2" ] || usermod -d "$1" -m "$n"
  ;;
esac
