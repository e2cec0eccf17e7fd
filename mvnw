#!/bin/sh
# Maven on a JDK 25, which this looks for itself (the formatter runs inside Maven's JVM and needs 25 there).
# Not the Maven Wrapper: Maven itself must be installed.
set -eu
top=$(cd "$(dirname "$0")" && pwd)
. "$top/.mvn/jdk.sh"
jdk_find mvnw || exit 64
command -v mvn >/dev/null 2>&1 || {
    echo "mvnw: Maven is not on the PATH (Debian: apt-get install maven)" >&2
    exit 64
}
started=$(mktemp)
trap 'rm -f "$started"' EXIT
status=0
mvn "$@" || status=$?
sh "$top/.mvn/skipped-tests.sh" "$top" "$started"
exit $status
