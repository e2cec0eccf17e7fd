# Prints what restores have recorded in a member's data directory. The parameters are paths at which it may be found.
need cat
say() { printf '%s=%s\n' "$1" "$(cat -- "$2" 2>/dev/null)"; }
for d; do
  [ -d "$d" ] || continue
  say token "$d/member/restored"
  say staged "$d/restoring/data/member/restored"
  say origins "$d/member/restored-from"
  say replaced "$d/member/restored-over"
  break
done
