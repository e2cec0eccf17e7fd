# shellcheck shell=sh
# Copies apt's package lists, so that a plan can refresh them and leave no trace. Sets apt_copy to the options that
# select the copy, and scratch to its directory, which is removed on exit.
apt_copy_lists() {
  need_repositories
  apt_scratch
  cp -a /var/lib/apt/lists "$scratch" 2>/dev/null
  rm -rf "$scratch/lists/lock" "$scratch/lists/partial"
  mkdir -p "$scratch/lists/partial"
  # shellcheck disable=SC2034 # for the caller
  apt_copy="-o Dir::State::Lists=$scratch/lists -o Dir::Cache::pkgcache=$scratch/all -o Dir::Cache::srcpkgcache=$scratch/sources"
}
apt_scratch() {
  [ -z "$scratch" ] || return 0
  scratch=$(mktemp -d /var/tmp/rappel.XXXXXXXX) && trap 'rm -rf "$scratch"' EXIT && chmod 755 "$scratch" || exit
}
scratch=
# Prints the simulation $1, then what its rollback and its guard need to know. The other parameters are apt's options.
# shellcheck disable=SC2086 # lists of package names
apt_report() {
  simulation=$1
  shift
  printf '%s\ncan be had\n' "$simulation"
  old=$(printf '%s\n' "$simulation" | sed -n 's/^\(Inst\|Remv\|Purg\) \([^ ]*\) \[.*/\2/p')
  [ -z "$old" ] || apt-cache "$@" madison $old
  case $simulation in *Remv*) apt-mark showauto $old | sed 's/^/automatic /' ;; esac
  new=$(printf '%s\n' "$simulation" | sed -n 's/^Inst \([^ ]*\) (.*/\1/p')
  [ -z "$new" ] || dpkg-query -W -f 'state ${Package} ${db:Status-Status}\n' $new 2>/dev/null
  package_units apt $old
  print_settings apt $old
}
