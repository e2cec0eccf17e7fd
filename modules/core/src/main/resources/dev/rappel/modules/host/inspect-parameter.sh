# shellcheck shell=sh
# Reports on the kernel parameter $1, which a change has set from $2 to $3.
case $(sysctl -n -- "$1" 2>/dev/null | tr -s '\t\n ' ' ') in
"$2 " | "$2") status=reverted ;;
"$3 " | "$3") status=applied ;;
*) status=modified ;;
esac
report "$status" "kernel parameter $1"
