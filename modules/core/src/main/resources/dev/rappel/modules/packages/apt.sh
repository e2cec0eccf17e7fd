# shellcheck shell=sh
# Runs apt-get as Ansible does. $1 is the operation; its parameters are listed at each one.
# include: durable.sh
operation=$1
shift
set -f
# needrestart(1) would restart services without the guard.
export DEBIAN_FRONTEND=noninteractive DEBIAN_PRIORITY=critical APT_LISTCHANGES_FRONTEND=none NEEDRESTART_SUSPEND=1
policy=/usr/sbin/policy-rc.d
# Exists from a change of the sources until the next refresh, so that an interrupted task still refreshes.
pending=/var/lib/apt/lists/partial/rappel-refresh-pending
apt_copy=
scratch=

# $1 attempts, $2 longest delay in seconds.
refresh() {
  attempt=1 delay=1
  # shellcheck disable=SC2086 # options
  until output=$(apt-get -q $apt_copy -o APT::Update::Error-Mode=any update 2>&1); do
    if [ "$attempt" -ge "$1" ]; then
      printf '%s\n' "$output" >&2
      [ -z "$apt_copy" ] || repositories_failed
      exit 100
    fi
    sleep $((delay < $2 ? delay : $2))
    attempt=$((attempt + 1)) delay=$((delay < $2 ? delay * 2 : delay))
  done
}

refresh_time() {
  stat -c %Y /var/lib/apt/periodic/update-success-stamp 2>/dev/null || stat -c %Y /var/lib/apt/lists
}

simulate() {
  # shellcheck disable=SC2086 # options
  plan=$(apt-get -q -s $apt_copy "$@") || { printf '%s\n' "$plan" | grep -v '\.\.\.$' >&2; exit 100; }
}

restore_policy() {
  ! grep -qs '^# Temporary policy of Rappel' $policy || { rm -f $policy && flush $policy; }
  if [ -e $policy ] || [ -L $policy ]; then return 0; fi
  if [ -e $policy.rappel-before ] || [ -L $policy.rappel-before ]; then replace_files $policy.rappel-before $policy; fi
}

# Makes invoke-rc.d get the status $1. If this shell is killed, the file that is left defers to the host's own policy.
set_policy() {
  restore_policy
  [ -n "$1" ] || return 0
  trap 'restore_policy; [ -z "$scratch" ] || rm -rf "$scratch"' EXIT
  if [ -e $policy ] || [ -L $policy ]; then replace_files $policy $policy.rappel-before || exit; fi
  read -r self _ < /proc/self/stat
  cat > $policy.rappel-new <<END && chmod 755 $policy.rappel-new && replace_files $policy.rappel-new $policy || exit
#!/bin/sh
# Temporary policy of Rappel
[ "\$(cut -d ' ' -f 22 /proc/$self/stat 2>/dev/null)" != $(cut -d ' ' -f 22 "/proc/$self/stat") ] || exit $1
[ ! -x $policy.rappel-before ] || exec $policy.rappel-before "\$@"
END
}

# Maintainer scripts derive defaults from the locale, such as the encoding of a new database.
use_utf8() {
  name=$(locale -a 2>/dev/null | grep -xE '(C|en_US)\.(utf8|UTF-8)' | head -n 1)
  name=${name:-C}
  export LANG="$name" LC_ALL="$name" LC_MESSAGES="$name" LC_CTYPE="$name" LANGUAGE="$name"
}

# Downloads the URL $1 with apt's transports and proxies, and sets file.
download() {
  apt_scratch
  file=$scratch/download
  /usr/lib/apt/apt-helper -qq download-file "$1" "$file" > /dev/null || exit
}

# Reads the package file or URL $1. Sets file, package, version, installed and needs; $2 adds a field to the last.
read_deb() {
  file=$1
  case $1 in *://*) download "$1" ;; esac
  package=$(dpkg-deb -f "$file" Package) && version=$(dpkg-deb -f "$file" Version) || exit
  installed=$(dpkg-query -W -f '${db:Status-Status} ${Version}\n' "$package:$(dpkg-deb -f "$file" Architecture)" 2>/dev/null |
    sed -n 's/^installed //p')
  [ -n "$installed" ] || installed=$(dpkg-query -W -f '${db:Status-Status} ${Version}\n' "$package" 2>/dev/null |
    sed -n '1s/^installed //p')
  needs=
  for field in Pre-Depends Depends $2; do
    value=$(dpkg-deb -f "$file" "$field")
    [ -z "$value" ] || needs=${needs:+$needs, }$value
  done
}

# shellcheck disable=SC2086 # options
case $operation in
refresh) # attempts, longest delay
  echo "before=$(refresh_time)"
  refresh "$1" "$2"
  echo "after=$(refresh_time)"
  rm -f $pending
  ;;
simulate) # attempts to refresh a copy of the lists or 0, longest delay, arguments of apt-get
  [ "$1" = 0 ] || { apt_copy_lists; refresh "$1" "$2"; }
  shift 2
  simulate "$@"
  echo tool=apt
  apt_report "$plan" $apt_copy
  ;;
simulate-deb) # attempts, longest delay, file, extra field, whether to allow a downgrade, options of apt-get
  read_deb "$3" "$4"
  echo tool=apt
  ! dpkg --compare-versions "$installed" eq "$version" || exit 0
  if [ "$5" != true ] && dpkg --compare-versions "$installed" gt "$version"; then
    echo "E: a later version of $package is already installed, and allow_downgrade is not set" >&2
    exit 100
  fi
  [ "$1" = 0 ] || [ -z "$needs" ] || { apt_copy_lists; refresh "$1" "$2"; }
  shift 5
  plan=
  [ -z "$needs" ] || simulate "$@" satisfy "$needs"
  apt_report "$plan
Inst $package ${installed:+[$installed] }($version file)" $apt_copy
  ;;
apply) # status of policy-rc.d or nothing, arguments of apt-get
  set_policy "$1"
  shift
  use_utf8
  apt-get "$@"
  ;;
apply-deb) # status of policy-rc.d or nothing, file, extra field, options of dpkg, options of apt-get
  read_deb "$2" "$3"
  set_policy "$1"
  options=$4
  shift 4
  use_utf8
  [ -z "$needs" ] || apt-get "$@" satisfy "$needs" || exit
  dpkg $options -i "$file"
  ;;
restore-policy) restore_policy ;;
request-refresh) mkdir -p ${pending%/*} && : > $pending && flush $pending ;;
cancel-refresh) rm -f $pending ;;
sources) # text; prints the one-line source files that contain it
  [ -d /etc/apt ] || { echo 'apt is not installed' >&2; exit 127; }
  [ ! -e $pending ] || echo pending
  set +f
  grep -lsF -e "$1" /etc/apt/sources.list /etc/apt/sources.list.d/*.list
  exit 0
  ;;
download) # URL; prints the content in base64
  download "$1"
  base64 -w 0 < "$file"
  ;;
esac
