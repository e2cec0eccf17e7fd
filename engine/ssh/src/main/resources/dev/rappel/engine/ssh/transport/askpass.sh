# Passes a question of ssh to Rappel, as a marked line of ssh's own log, and prints the answer.
[ $# -gt 0 ] || exit 0
printf '\n%s %s %s\n' "${RAPPEL_SSH_MARK:?}" "${SSH_ASKPASS_PROMPT:-secret}" "$(printf %s "$1" | base64 | tr -d '\n')" >&2
[ "${SSH_ASKPASS_PROMPT:-}" != none ] || exit 0
if IFS= read -r answer <"${0%/*}/answers"; then
    printf '%s\n' "$answer"
else
    # The ssh of a ProxyCommand would now send an empty password, which counts toward a lock-out.
    kill -KILL "$PPID"
fi
