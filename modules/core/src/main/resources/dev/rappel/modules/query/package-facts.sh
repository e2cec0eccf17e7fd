# shellcheck shell=sh
# Prints packages as tab-separated fields. $1: `first` or `all`, for the managers that follow and have any packages.
strategy=$1 found=
shift
for manager; do
  list=
  if [ "$manager" = apt ] && command -v dpkg-query > /dev/null; then
    native=$(dpkg --print-architecture) || exit
    # shellcheck disable=SC2016
    list=$(dpkg-query -W -f 'apt\t${Package}\t${Version}\t${Architecture}\t${Section}\t${db:Status-Status}\t'"$native"'\n') || exit
  elif [ "$manager" = rpm ] && command -v rpm > /dev/null; then
    list=$(rpm -qa --qf 'rpm\t%{NAME}\t%{VERSION}\t%{ARCH}\t%{RELEASE}\t%{EPOCH}\n') || exit
  fi
  if [ -n "$list" ]; then
    printf '%s\n' "$list"
    found=yes
    [ "$strategy" = all ] || break
  fi
done
[ -z "$found" ] || exit 0
echo "no packages found with: $*" >&2
exit 1
