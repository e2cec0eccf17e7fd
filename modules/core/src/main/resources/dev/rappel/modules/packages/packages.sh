# Packages, with whichever tool the host has. $1 what to do, $2 state, $3 the age in seconds from which on the sources are
# asked first, or nothing, then packages or *. RECOMMENDS, PURGE, DNF_OPTIONS and NO_DOWNGRADE are the task's, where it
# has them. A plan and the change that it shows come from the same commands, once as a simulation.
what=$1 state=$2 stale=$3
shift 3
set -f
# NEEDRESTART_SUSPEND: needrestart(1) would restart services that nobody has asked about, such as a member of a cluster.
export DEBIAN_FRONTEND=noninteractive APT_LISTCHANGES_FRONTEND=none NEEDRESTART_SUSPEND=1 ZYPP_LOCK_TIMEOUT=60
# A host may have another distribution's tool as well; its own is known by what it keeps.
if [ -f /var/lib/dpkg/status ] && command -v apt-get > /dev/null; then tool=apt
else for tool in zypper dnf yum none; do ! command -v $tool > /dev/null || break; done
fi

# The tool's own word for whether recommended packages come along.
case $tool/${RECOMMENDS-} in
*/) more= ;;
apt/true) more=--install-recommends ;;
apt/*) more=--no-install-recommends ;;
zypper/true) more=--recommends ;;
zypper/*) more=--no-recommends ;;
*/true) more=--setopt=install_weak_deps=True ;;
*) more=--setopt=install_weak_deps=False ;;
esac

# Whether the sources are to be asked. An update makes one of these folders newer, or Ubuntu's stamp.
asks() {
  [ -n "$stale" ] || return
  [ "$tool" = apt ] && [ "$stale" != 0 ] || return 0
  [ -z "$(find /var/lib/apt/lists /var/lib/apt/lists/partial /var/lib/apt/periodic/update-success-stamp \
    -maxdepth 0 -newermt "$stale seconds ago" 2>/dev/null)" ]
}

# Whether the rpm version $1 matches the pattern $2, in which the epoch is optional.
matches() {
  # shellcheck disable=SC2254 # a pattern
  case $1 in $2 | *:$2) ;; *) return 1 ;; esac
}

# Whether a package is installed, in its version where $1 names one.
has() {
  if [ $tool != apt ]; then
    case $1 in
    *=*'*')
      versions=$(rpm -q --qf '%{EPOCHNUM}:%{VERSION}-%{RELEASE}\n' "${1%%=*}") || return
      for v in $versions; do ! matches "$v" "${1#*=}" || return 0; done
      return 1
      ;;
    *=*) rpm -q --quiet "${1%%=*}-${1#*=}" ;;
    *) rpm -q --quiet "$1" ;;
    esac
    return
  fi
  v=$(dpkg-query -W -f '${db:Status-Status} ${Version}\n' "${1%%=*}" 2>/dev/null | head -n 1)
  case $1 in
  *=*) case $v in "installed "${1#*=}) ;; *) return 1 ;; esac ;;
  *) [ "${v%% *}" = installed ] ;;
  esac
}

# Whether anything of a package is there, if only half of it.
begun() {
  # Older versions of rpm -q do not accept an epoch.
  [ $tool = apt ] || { has "$(echo "$1" | sed 's/=[0-9]*:/=/')"; return; }
  case $(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null) in '' | not-installed | config-files) return 1 ;; esac
}

# Whether anything of a package is there, if only its configuration.
left() {
  [ $tool = apt ] || { has "$1"; return; }
  case $(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null) in '' | not-installed) return 1 ;; esac
}

# Sets want to the packages that are not as wanted, and there to those that may only be too old.
compare() {
  want= there=
  for n in "$@"; do
    case $state in
    latest) if [ "$n" = '*' ] || has "$n"; then there="$there $n"; else want="$want $n"; fi ;;
    present) has "$n" || want="$want $n" ;;
    absent) if [ -n "${PURGE-}" ]; then ! left "$n"; else ! has "$n"; fi || want="$want $n" ;;
    esac
  done
}

# Each does what the task wants; $@ options, for a simulation or for the change.
apt() {
  case $state$there in
  'latest *') apt-get "$@" $more --with-new-pkgs upgrade ;;
  latest*) apt-get "$@" $more install $want $there ;;
  present) [ -z "$want" ] || apt-get "$@" $more install $want ;;
  absent) [ -z "$want" ] || apt-get "$@" ${PURGE:+--purge} remove $want ;;
  esac
}
# Runs dnf or yum. A simulation succeeds if it gets as far as the prompt, whatever errors it has printed on the way,
# as it does for a repository with skip_if_unavailable. It returns 69 if a required repository is unavailable.
run_dnf() {
  set -- "$@" ${DNF_OPTIONS-}
  [ "$1" = --assumeno ] || { "$tool" "$@"; return; }
  # yum 3 would save the declined transaction in /tmp.
  [ "$tool" != yum ] || set -- --setopt=autosavets=false "$@"
  output=$("$tool" "$@" 2>&1)
  case $?/$output in
  0/* | *'Operation aborted'* | *'Exiting on user '[Cc]ommand*) printf '%s\n' "$output" ;;
  *'Ignoring repositories'* | *'No match for argument'*) printf '%s\n' "$output" >&2; return 1 ;;
  *'Failed to download metadata'* | *'Cannot find a valid baseurl'* | *'No more mirrors'*) printf '%s\n' "$output" >&2; return 69 ;;
  *) printf '%s\n' "$output" >&2; return 1 ;;
  esac
}
dnf_() {
  # An rpm and its version have a hyphen between them.
  want=$(echo "$want" | tr = -)
  if [ -n "$want" ]; then
    if [ $state = absent ]; then run_dnf "$@" remove $want; else run_dnf "$@" $more install $want; fi || return
  fi
  case $there in
  ' *') run_dnf "$@" $more upgrade ;;
  ?*) run_dnf "$@" $more upgrade $there ;;
  esac
}
# zypper has no wildcards in versions. Prints name=prefix* with the newest matching version, and anything else unchanged.
resolve_version() {
  newest=
  case $1 in *=*'*')
    for v in $(zypper --non-interactive --xmlout search --details --match-exact --type package "${1%%=*}" |
      sed -n 's/.*<solvable .* edition="\([^"]*\)".*/\1/p'); do
      matches "$v" "${1#*=}" || matches "0:$v" "${1#*=}" || continue
      [ -z "$newest" ] || [ "$(zypper --terse versioncmp "$v" "$newest")" -gt 0 ] || continue
      newest=$v
    done
    ;;
  esac
  echo "${newest:+${1%%=*}=}${newest:-$1}"
}
# 100 to 103 are news, such as that a reboot is needed, and 106 means that a repository was skipped (zypper(8)).
run_zypper() {
  zypper --non-interactive "$@"
  rc=$?
  case $rc in 10[0-3] | 106) return 0 ;; esac
  return $rc
}
zypper_() {
  [ -n "$want$there" ] || return 0
  want=$(for n in $want; do resolve_version "$n"; done)
  agree="--auto-agree-with-licenses $more"
  # A version that is named may be older than the one that is there.
  case $want in *=*) agree="$agree --oldpackage" ;; esac
  case $state$there in
  'latest *') run_zypper "$@" update $agree $dry ;;
  absent) run_zypper "$@" remove $dry $want ;;
  *) run_zypper "$@" install $agree $dry $want $there ;;
  esac
}

# Prints the program that changes packages now, if any: whoever has one of these files locked, and open, as numbers of
# files are not unique. /proc/locks has the process as its fifth word, the file in its sixth (proc_locks(5)).
busy() {
  for f in /var/lib/dpkg/lock-frontend /var/lib/dpkg/lock /var/lib/apt/lists/lock /var/cache/apt/archives/lock \
    /var/lib/rpm/.rpm.lock /usr/lib/sysimage/rpm/.rpm.lock; do
    i=$(stat -c %i "$f" 2>/dev/null) || continue
    while read -r _ _ _ _ pid file _; do
      [ "${file##*:}" = "$i" ] && [ -n "$(find "/proc/$pid/fd" -lname "$f" 2>/dev/null)" ] || continue
      echo "$(cat "/proc/$pid/comm") (process $pid)"
      return
    done < /proc/locks
  done
  # These files hold the process.
  for f in /run/zypp.pid /var/cache/dnf/metadata_lock.pid /var/cache/dnf/download_lock.pid; do
    [ -s "$f" ] && pid=$(cat "$f") && [ -d "/proc/$pid" ] || continue
    echo "$(cat "/proc/$pid/comm") (process $pid)"
    return
  done
}

# Simulates; then come the versions that can be had, for the way back.
look_apt() {
  set -- -q
  if asks; then
    apt_copy_lists
    set -- -q $apt_copy
    said=$(apt-get "$@" -o APT::Update::Error-Mode=any update 2>&1) || { printf '%s\n' "$said" >&2; repositories_failed; }
  fi
  # With the change's own words: what apt-get refuses then, such as packages on hold, it refuses now.
  plan=$(apt "$@" -s -y --allow-downgrades) || { rc=$?; printf '%s\n' "$plan" | grep -v '\.\.\.$' >&2; exit $rc; }
  apt_report "$plan" "$@"
}
refresh() {
  # Without being told to, dnf 5 and yum 3 keep metadata that has not expired.
  case $tool in
  zypper) zypper -q --non-interactive refresh ;;
  dnf) dnf -q --refresh ${DNF_OPTIONS-} makecache ;;
  yum) yum -q clean expire-cache && yum -q ${DNF_OPTIONS-} makecache ;;
  esac > /dev/null
}
look_dnf() {
  # dnf downloads expired metadata even without a refresh, except for a removal.
  [ -z "$want$there" ] || [ "$state" = absent ] || need_repositories
  ! asks || { need_repositories; refresh; } || repositories_failed
  plan=$(dnf_ --assumeno) || { rc=$?; [ $rc != 69 ] || repositories_failed; exit $rc; }
  case ${NO_DOWNGRADE-}/$plan in
  true/*Downgrading:*) echo 'Error: a newer version is installed, and allow_downgrade is not set' >&2; exit 1 ;;
  esac
  printf '%s\ncan be had\n' "$plan"
  # The table's rows, and what they replace: "NAME.ARCH VERSION" before dnf 5, and a whole row since.
  all=$(printf '%s\n' "$plan" | sed -n -e 's/^ \([A-Za-z0-9][^ ]*\).*/\1/p' \
    -e 's/^   *replacing  *\([^ ]*\)\.[^. ]* [^ ]* *$/\1/p' -e 's/^   *replacing  *\([^ ]*\).*/\1/p' | sort -u)
  [ -n "$all" ] || return 0
  rpm -q --qf 'rpm %{NAME} %|EPOCH?{%{EPOCH}:}:{}|%{VERSION}-%{RELEASE}\n' $all
  [ "$there" = ' *' ] || $tool -q ${DNF_OPTIONS-} repoquery --qf '%{name} | %{evr}\n' $all 2>/dev/null
}
look_zypper() {
  ! asks || { need_repositories; refresh; } || repositories_failed
  dry=--dry-run
  plan=$(zypper_ --xmlout)
  rc=$?
  printf '%s\n' "$plan"
  [ $rc = 0 ] || exit $rc
  echo 'can be had'
  all=$(printf '%s\n' "$plan" | sed -n 's/.*<solvable .*name="\([^"]*\)".*/\1/p')
  [ -z "$all" ] || [ "$there" = ' *' ] || run_zypper --xmlout search --details --match-exact $all
}

# Prints NAME or NAME=VERSION with its architecture: to dpkg-query, a bare name also matches the foreign ones.
qualified() {
  name=${1%%=*}
  case $tool/$name in apt/*:*) ;; apt/*)
    name=$name:$(dpkg --print-architecture)
    dpkg-query -W "$name" > /dev/null 2>&1 || name=${name%:*}:all
    ;;
  esac
  echo "$name${1#"${1%%=*}"}"
}
# Fails if dnf would remove a package besides those in $gone; it removes dependants without asking. $@ its arguments.
removes_no_others() {
  others=$(run_dnf --assumeno "$@" 2>/dev/null | sed -n '/^Removing.*:$/,/^[^ R]/s/^ \([A-Za-z0-9][^ ]*\).*/\1/p')
  for other in $others; do
    case $gone in *" $other="*) ;; *) echo "restoring the packages would remove $other" >&2; return 1 ;; esac
  done
}
# Rolls packages back: name=version returns to that version, +name=version is installed again, and -name=version is
# removed; ~name was installed only for others. Nothing is purged: that would delete configuration and data that were there before.
# rpm keeps several versions of a kernel, so the version matters.
back() {
  old= names= gone= removed= marks=
  for n in "$@"; do
    case $n in '~'*) case "$names " in *" ${n#?} "*) marks="$marks ${n#?}" ;; esac; continue ;; esac
    p=${n#[+-]}
    ! printf '%s\n' "${rappel_skip-}" | grep -qxF "package ${p%%=*}" || continue
    case $tool/$n in apt/-*) n=${n%%=*} ;; */+*) n=${n#+} removed="$removed $n" ;; esac
    case $n in
    -*) ! begun "$(qualified "${n#-}")" || gone="$gone ${n#-}" ;;
    *) has "$(qualified "$n")" || { old="$old $n" names="$names ${n%%=*}"; } ;;
    esac
  done
  # Nothing was changed, as while another program was at work.
  [ -n "$old$gone" ] || return 0
  n=0
  while [ -n "$(busy)" ] && [ $n -lt 600 ]; do n=$((n + 1)); sleep 1; done
  # A removed package may have been obsoleted by a new one, which must go in the transaction that brings it back.
  case $tool in
  apt)
    dpkg --force-confold --configure -a || return
    # Those that were installed for others count as such again.
    auto=$([ -z "$names" ] || apt-mark showauto $names)
    # All at once: what goes may be needed by what is there now.
    set -- $apt_change --no-install-recommends install $old $(for n in $gone; do echo "$n-"; done)
    for other in $(apt-get -s "$@" | sed -n 's/^Remv \([^ ]*\).*/\1/p'); do
      case "$gone " in *" $other "*) ;; *) echo "restoring the packages would remove $other" >&2; return 1 ;; esac
    done
    apt-get "$@" || return
    [ -z "$auto$marks" ] || apt-mark auto $auto $marks
    ;;
  zypper)
    if [ -n "$removed" ] && [ -n "$old" ]; then
      for n in $gone; do old="$old -$n"; done
      gone=
    fi
    [ -z "$old" ] || run_zypper install --oldpackage -- $old || return
    [ -z "$gone" ] || { rpm -e --test $(echo "$gone" | tr = -) && run_zypper remove $gone; }
    ;;
  *)
    # With a limit, restoring one kernel would remove another.
    set -- --setopt=installonly_limit=0 --setopt=clean_requirements_on_remove=0
    [ -z "$removed" ] || [ -z "$gone" ] || set -- "$@" --setopt=obsoletes=0
    # A new package may need the new version of another. dnf 5 accepts the option only after the command.
    erase=
    [ -z "$gone" ] || [ "$tool" = yum ] || erase=--allowerasing
    if [ -n "$old" ]; then
      [ -z "$gone" ] || removes_no_others "$@" install $erase $(echo "$old" | tr = -) || return
      run_dnf -y "$@" install $erase $(echo "$old" | tr = -) || return
    fi
    # dnf installs a lower version like any other; yum 3 only says that a newer one is there.
    for n in $old; do has "$n" || run_dnf -y "$@" downgrade $erase "${n%%=*}-${n#*=}" || return; done
    gone=$(for n in $gone; do ! begun "$n" || echo "$n"; done | sed 's/=[0-9]*:/=/' | tr = -)
    [ -z "$gone" ] || { rpm -e --test $gone && run_dnf -y "$@" remove $gone; }
    ;;
  esac
}

# Files that somebody has changed stay as they are.
apt_change='-q -y --allow-downgrades -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold'
case $what/$tool in
busy/*) busy ;;
back/*) back "$@" ;;
*/none)
  echo "no supported package manager found (apt-get, dnf, zypper)" >&2
  exit 127
  ;;
age/*)
  echo "me=$(id -u)"
  # How old is too old the other tools decide themselves, whenever they need their sources.
  { [ $tool != apt ] && [ "$stale" != 0 ]; } || ! asks || echo stale
  ;;
look/*)
  compare "$@"
  printf 'tool=%s\nme=%s\n' "$tool" "$(id -u)"
  case $tool in apt) look_apt ;; zypper) look_zypper ;; *) look_dnf ;; esac
  [ $tool = apt ] || { package_units $tool $all; print_settings $tool $all; }
  exit 0
  ;;
change/apt)
  # Where every source is as it was, apt-get may leave no newer file.
  ! asks || { apt-get -q update && touch -c /var/lib/apt/lists/partial; } || exit
  compare "$@"
  apt $apt_change
  ;;
change/zypper)
  [ $# != 0 ] || { refresh; exit; }
  compare "$@"
  dry=
  zypper_
  ;;
change/*)
  [ $# != 0 ] || { refresh; exit; }
  compare "$@"
  dnf_ -y
  ;;
esac
