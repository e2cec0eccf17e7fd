#!/bin/sh
# Maven on a JDK 25, which this looks for itself (the formatter runs inside Maven's JVM and needs 25 there).
# Not the Maven Wrapper: Maven itself must be installed.
set -eu
top=$(cd "$(dirname "$0")" && pwd)
. "$top/.mvn/jdk.sh"
jdk_find mvnw || exit 64
. "$top/.mvn/maven.sh"
maven_check mvnw || exit 64
# Tests must not read the settings of this machine's Ansible.
for name in $(env | sed -n 's/^\(ANSIBLE_[A-Z0-9_]*\)=.*/\1/p') RAPPEL_ANSIBLE_VERSION; do unset "$name"; done
docker_runs() { pidof dockerd >/dev/null 2>&1; }
if docker_runs; then docker_ran=true; else docker_ran=false; fi
started=$(mktemp)
trap 'rm -f "$started"' EXIT
status=0
mvn "$@" || status=$?
# Removing a lab, even one that does not exist, stops Docker if a lab has started it and nothing uses it.
rappel=$top/dist/target/image/bin/rappel
if ! $docker_ran && docker_runs && [ -x "$rappel" ]; then
    "$rappel" lab down --name "it-none-$$" >/dev/null || echo "mvnw: Docker is still running" >&2
fi
sh "$top/.mvn/skipped-tests.sh" "$top" "$started"
exit $status
