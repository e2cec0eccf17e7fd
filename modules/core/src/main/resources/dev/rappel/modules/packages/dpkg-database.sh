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
[ ! -r /var/lib/apt/extended_states ] || sed -n '
  /^Package: */ { s//automatic /; h; }
  /^Architecture: */ { s///; H; }
  /^Auto-Installed: *1/ { g; s/\n/ /p; }' /var/lib/apt/extended_states
dpkg-query -W -f 'package ${Package} ${Architecture} ${db:Status-Status} ${Version}\n'
