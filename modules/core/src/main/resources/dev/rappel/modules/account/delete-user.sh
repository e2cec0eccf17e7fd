# shellcheck shell=sh
# Deletes the new user $1, unless files would be left to the next user with that UID. userdel also deletes the group of
# that name. $2 is the GID of that group if it is older than the user, so that it must come back.
# include: ./flush-accounts.sh
gid=$2
if getent passwd "$1" >/dev/null; then
  # useradd makes an empty mailbox where CREATE_MAIL_SPOOL is set, as on RHEL.
  [ -s "/var/mail/$1" ] || rm -f "/var/mail/$1"
  if owns_files -user "$1"; then
    report kept "user $1"
    usermod -G '' "$1"
    exit
  fi
  if [ -z "$gid" ] && getent group "$1" >/dev/null && owns_files -group "$1"; then
    gid=$(getent group "$1" | cut -d : -f 3)
    report kept "group $1"
  fi
  userdel "$1" || exit
fi
[ -z "$gid" ] || getent group "$1" >/dev/null || groupadd -o -g "$gid" "$1"
