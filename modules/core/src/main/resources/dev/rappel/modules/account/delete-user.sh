# shellcheck shell=sh
# Deletes the new user $1, unless files would be left to the next user with that UID.
getent passwd "$1" >/dev/null || exit 0
# useradd makes an empty mailbox where CREATE_MAIL_SPOOL is set, as on RHEL.
[ -s "/var/mail/$1" ] || rm -f "/var/mail/$1"
if owns_files -user "$1"; then report kept "user $1"; else userdel "$1"; fi
