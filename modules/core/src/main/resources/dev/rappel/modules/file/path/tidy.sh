# shellcheck shell=sh disable=SC2154,SC2317
# Closes this change's backup of $1. It is retained, unless the file is secret, as $2 may say, or the backup is not in a
# private directory or cannot be indexed.
search "$1" || exit 0

# Later changes of this run have backed up the secret too, without knowing it.
mark_secret() {
  case $1 in *"$prefix${change%-*}"-????????) : >"$1.secret" && flush "$1.secret" ;; esac
  false
}

[ -z "${rappel_undo_secrets-}" ] || set -- "$1" ''
[ "$2" != secret ] || find_other mark_secret
if [ -z "$root" ] || [ -f "$backup.secret" ] || { [ "$2" = secret ] && exists "$backup"; } || ! retain "$backup"; then
  discard
fi
