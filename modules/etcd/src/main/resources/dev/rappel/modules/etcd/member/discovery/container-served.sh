# shellcheck shell=sh
# Stops a container that has exited since it was started, and fails with its last log lines. $1 the engine, $2 the container
state=$("$1" container inspect --format '{{.State.Status}} {{.RestartCount}}' "$2") || exit
[ "$state" != 'running 0' ] || exit 0
echo 'why it exited right after starting'
"$1" logs --tail 200 "$2" 2>&1
"$1" stop "$2" > /dev/null
exit 3
