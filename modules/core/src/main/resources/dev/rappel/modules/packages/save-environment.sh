# shellcheck shell=sh
# Saves the named variables for the undo of this change, whose journal entry cannot hold secret values.
(umask 022 && mkdir -p /run/rappel) 2>/dev/null
umask 077
mkdir -p /run/rappel/environment 2>/dev/null || exit 0
for name do
  printf "export %s='%s'\n" "$name" "$(printenv "$name" | sed "s/'/'\\\\''/g")"
done >"/run/rappel/environment/${rappel_change:-0}"
