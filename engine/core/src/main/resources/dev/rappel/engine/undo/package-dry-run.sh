# shellcheck shell=sh disable=SC2086
# Simulates the reversal of packages with the host's package manager. The parameters are NAME- for each package to remove
# and NAME=VERSION for each to install. Prints "removes NAME", "installs NAME" and "held NAME" for the packages that it
# would change, or "refused WHY".
set -f
refuse() { printf 'refused %s\n' "$(printf '%s\n' "$1" | grep -E "$2" | head -n 2 | paste -s -d ' ' | tr -s ' ')"; exit 0; }

if [ -f /var/lib/dpkg/status ] && command -v apt-get >/dev/null; then
  # Holds are listed instead of refused, because the reversal may release one first.
  plan=$(apt-get -q -s -y --no-install-recommends --allow-downgrades --allow-change-held-packages install "$@" 2>&1) ||
    refuse "$plan" '^E:|Depends:'
  printf '%s\n' "$plan" | sed -n 's/^Remv \([^ ]*\).*/removes \1/p; s/^Inst \([^ ]*\).*/installs \1/p'
  apt-mark showhold | sed 's/^/held /'
  exit 0
fi

remove='' install=''
for package do
  case $package in *=*) install="$install ${package%%=*}-${package#*=}" ;; *) remove="$remove ${package%-}" ;; esac
done
# Only rpm's own test knows all dependencies, such as those on files and on something that several packages provide.
if [ -n "$remove" ] && ! needs=$(rpm -e --test --allmatches $remove 2>&1); then
  dependants=$(printf '%s\n' "$needs" | sed -n 's/.* is needed by (installed) //p' | sed 's/-[0-9]*:/-/' | sort -u)
  [ -n "$dependants" ] || refuse "$needs" .
  rpm -q --qf 'removes %{NAME}\n' $dependants
fi
[ -n "$install" ] || exit 0
if command -v zypper >/dev/null; then
  # A package that is gone may be obsoleted by a new one. As in the real step, the new ones then go in the same transaction.
  reinstalls=''
  for package do
    case $package in *=*) rpm -q --quiet "${package%%=*}" 2>/dev/null || reinstalls=yes ;; esac
  done
  [ -z "$reinstalls" ] || for package in $remove; do install="$install -$package"; done
  plan=$(zypper --non-interactive install --dry-run --oldpackage -- $install 2>&1) ||
    case $? in 10[0-3] | 106) ;; *) refuse "$plan" '^(Problem|No provider|Package)' ;; esac
elif command -v dnf >/dev/null; then
  plan=$(dnf --assumeno --setopt=installonly_limit=0 --setopt=clean_requirements_on_remove=0 --setopt=obsoletes=0 \
    ${DNF_OPTIONS-} install --allowerasing $install 2>&1)
  # Declining the transaction is a failure too.
  case $?/$plan in 0/* | *'Operation aborted'*) ;; *) refuse "$plan" '^(No match| Problem|Error: .)' ;; esac
  printf '%s\n' "$plan" | while IFS= read -r line; do
    case $line in
    Removing*:) verb=removes ;;
    Installing*: | Downgrading*: | Upgrading*:) verb=installs ;;
    ' '[A-Za-z0-9]*) line=${line# } && [ -z "${verb-}" ] || echo "$verb ${line%% *}" ;;
    ' '* | '') ;;
    *) verb= ;;
    esac
  done
fi
exit 0
