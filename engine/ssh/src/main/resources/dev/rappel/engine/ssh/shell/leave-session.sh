# shellcheck shell=sh
# Moves this root shell into a scope of its own, so that logind does not kill what it starts. Its sudo moves with it,
# because sudo relays signals.
(
  pids=$$ count=1 parent=$PPID
  while read -r _ name _ next _ <"/proc/$parent/stat"; do
    case $name in '(sudo'*) pids="$pids $parent" count=$((count + 1)) parent=$next ;; *) break ;; esac
  done
  read -r id </proc/sys/kernel/random/uuid
  # shellcheck disable=SC2086 # a list of PIDs
  busctl --timeout=5 call org.freedesktop.systemd1 /org/freedesktop/systemd1 org.freedesktop.systemd1.Manager \
    StartTransientUnit 'ssa(sv)a(sa(sv))' "rappel-$id.scope" fail 2 Description s 'Commands started by Rappel' \
    PIDs au $count $pids 0 || exit
  # The call has only queued the job.
  timeout 5 systemctl start "rappel-$id.scope"
) </dev/null >/dev/null 2>&1
