# shellcheck shell=sh
# Sourced by ./mvnw and install.sh.

# Succeeds if the PATH has Maven 3.10 or newer, and otherwise explains what is missing. $1 names the caller.
maven_check() {
    maven_version=$(mvn -B --version 2>/dev/null | sed -n 's/^Apache Maven \([0-9][0-9.]*\).*/\1/p')
    case $maven_version in
    '' | [12].* | 3.[0-9] | 3.[0-9].*)
        echo "$1: Maven 3.10 or newer must be on the PATH (found: ${maven_version:-none}); get it from https://maven.apache.org" >&2
        return 1
        ;;
    esac
}
