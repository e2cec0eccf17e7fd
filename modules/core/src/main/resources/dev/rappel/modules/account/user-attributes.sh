# shellcheck shell=sh disable=SC2154
# Functions for single attributes of the user $user. AttributeChange lists their names.
field() { getent "$1" "$user" | cut -d : -f "$2"; }
days() { value=$(field shadow "$1") && echo "${value:--1}"; }

get_attribute() {
  case $1 in
  uid) field passwd 3 ;;
  gid) id -gn -- "$user" 2>/dev/null ;;
  comment) field passwd 5 ;;
  home) field passwd 6 ;;
  shell) field passwd 7 ;;
  mindays) days 4 ;;
  maxdays) days 5 ;;
  warndays) days 6 ;;
  inactive) days 7 ;;
  expiredate) days 8 ;;
  locked) case $(field shadow 2) in '!'*) echo true ;; *) echo false ;; esac ;;
  member:*) case ,$(getent group "${1#*:}" | cut -d : -f 4), in *,"$user",*) echo true ;; *) echo false ;; esac ;;
  esac
}

set_attribute() {
  case $1=$2 in
  uid=* | gid=* | comment=* | home=* | shell=*) usermod "--$1" "$2" "$user" ;;
  locked=true) usermod -L "$user" ;;
  # usermod refuses to unlock an account that had no password.
  locked=false) if [ "$(field shadow 2)" = '!' ]; then usermod -p '' "$user"; else usermod -U "$user"; fi ;;
  member:*=true) gpasswd -a "$user" "${1#*:}" ;;
  member:*=false) gpasswd -d "$user" "${1#*:}" ;;
  *) chage "--$1" "$2" "$user" ;;
  esac
}
