# shellcheck shell=sh
# Prints what dpkg and apt's state files know, without starting apt. The parameters are constraints: NAME>=VERSION.
if [ ! -f /var/lib/dpkg/status ] || ! command -v apt-get > /dev/null; then
  echo 'apt-get is not installed' >&2
  exit 127
fi
stamp=/var/lib/apt/periodic/update-success-stamp
[ -e $stamp ] || stamp=/var/lib/apt/lists
echo "me=$(id -u)"
echo "now=$(date +%s)"
echo "refreshed=$(stat -c %Y $stamp 2>/dev/null || echo 0)"
echo "architecture=$(dpkg --print-architecture)"
for list in /var/lib/apt/lists/*_Packages*; do
  [ ! -e "$list" ] || { echo lists=yes; break; }
done
! command -v aptitude > /dev/null || echo aptitude=yes
for constraint in "$@"; do
  version=$(dpkg-query -W -f '${Version}\n' "${constraint%%>=*}" 2>/dev/null | head -n 1)
  ! dpkg --compare-versions "$version" ge "${constraint#*>=}" || echo "satisfied $constraint"
done
[ ! -r /var/lib/apt/extended_states ] || awk '
  $1 == "Package:" { name = $2 }
  $1 == "Architecture:" { architecture = $2 }
  $1 == "Auto-Installed:" && $2 == 1 { print "automatic", name, architecture }' /var/lib/apt/extended_states
dpkg-query -W -f 'package ${Package} ${Architecture} ${db:Status-Status} ${Version}\n'
