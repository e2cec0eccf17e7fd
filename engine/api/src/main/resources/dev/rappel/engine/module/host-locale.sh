# Runs a user's command in the host's locale
# shellcheck shell=sh
# Leaves the C locale of Rappel's scripts for the session's, or for the host's default where the session has none.
# Variables of the task win. Names are prefixed so that none of the task's is overwritten.
use_host_locale() {
  if [ -n "${rappel_lc_all-}" ]; then export LC_ALL="$rappel_lc_all"; else unset LC_ALL; fi
  [ -n "${LANGUAGE+set}" ] || [ -z "${rappel_language-}" ] || export LANGUAGE="$rappel_language"
  for rappel_file in /etc/locale.conf /etc/default/locale; do
    [ -z "${LC_ALL-}${LANG-}" ] || break
    [ -r "$rappel_file" ] || continue
    while IFS='= ' read -r rappel_name rappel_value || [ -n "$rappel_name" ]; do
      case $rappel_name in
      *[!A-Z_]*) ;;
      LANG | LC_*)
        rappel_value=${rappel_value#[\"\']}
        printenv "$rappel_name" > /dev/null || export "$rappel_name=${rappel_value%%[\"\' ]*}"
        ;;
      esac
    done < "$rappel_file"
  done
  # On a local connection, commands are also looked up in the user's own PATH.
  [ "$PATH" != "${rappel_script_path-}" ] || PATH=${rappel_local_path:-$PATH}
} 2> /dev/null
