# shellcheck shell=sh
# What a change to packages loses besides their versions. A setting is "PACKAGE KIND VALUE":
#   held               apt drops the hold of a package that it is allowed to change
#   edited STAMP PATH  rpm may rename an edited configuration file to PATH.rpmsave, and a reinstallation ignores that
#   moved STAMP PATH   the same, for a removal, which always renames it
#   enable UNIT        the scripts of an rpm disable its units when it is removed,
#   disable UNIT       and apply the presets when it is installed
# include: durable-units.sh
stamp() { stat -c %.9Y -- "$1" 2>/dev/null; }

# Prints "setting SETTING" for each one of the installed packages that follow the package tool $1.
print_settings() {
  manager=$1
  shift
  [ $# -gt 0 ] || return 0
  if [ "$manager" = apt ]; then
    apt-mark showhold "$@" 2>/dev/null | sed 's/.*/setting & held/'
    return 0
  fi
  for package do
    rpm -qc "$package" 2>/dev/null | grep -q ^/ && rpm -V --nodeps --noscripts "$package" 2>/dev/null |
      sed -n 's|^..5[^ ]*  *c \(/.*\)|\1|p' | while IFS= read -r file; do
      printf 'setting %s edited %s %s\n' "$package" "$(stamp "$file")" "$file"
    done
    rpm -ql "$package" 2>/dev/null | sed -nE 's,^/.*/systemd/system/([^/@]*\.(service|socket|timer|path))$,\1,p' |
      while read -r unit; do
        case $(systemctl is-enabled -- "$unit" 2>/dev/null) in
        enabled) echo "setting $package enable $unit" ;;
        disabled) echo "setting $package disable $unit" ;;
        esac
      done
  done
  return 0
}

# Calls the function $1 with the package, the kind and the value of each further parameter whose package is not skipped.
each_setting() {
  action=$1
  shift
  for setting do
    package=${setting%% *} setting="${setting#* } "
    ! printf '%s\n' "${rappel_skip-}" | grep -qxF "package $package" || continue
    value=${setting#* }
    "$action" "$package" "${setting%% *}" "${value% }" || return
  done
}

# Runs before a package comes back, because its scripts may start its service.
prepare_setting() {
  file=${3#* }
  [ "$2" != moved ] || [ -e "$file" ] || [ "$(stamp "$file.rpmsave")" != "${3%% *}" ] ||
    { cp -a -- "$file.rpmsave" "$file" && flush "$file"; }
}

is_edited() { rpm -V --nodeps --noscripts "$1" | grep '^..5' | grep -qF " $2"; }

restore_setting() {
  case $2 in
  held) apt-mark hold "$1" ;;
  enable | disable) [ "$(systemctl is-enabled -- "$3")" = "${2}d" ] || { systemctl "$2" -- "$3" && flush_unit_links; } ;;
  edited | moved)
    file=${3#* }
    if [ "$(stamp "$file.rpmsave")" != "${3%% *}" ]; then
      [ "$2" = edited ] || is_edited "$1" "$file" || { echo "the backup $file.rpmsave is missing" >&2; return 1; }
      return 0
    fi
    # Someone may have reinstalled the package and edited the file again.
    if [ "$(stamp "$file")" != "${3%% *}" ] && is_edited "$1" "$file"; then
      replace_files "$file" "$file.rpmold" && report saved "$file.rpmold" || return
    fi
    # rpm has met the copy from prepare_setting, and has put that or the default aside.
    [ "$(stamp "$file.rpmorig")" != "${3%% *}" ] || rm -f -- "$file.rpmorig"
    find "$file.rpmnew" -maxdepth 0 -newercc "$file.rpmsave" -delete 2>/dev/null
    replace_files "$file.rpmsave" "$file"
    ;;
  esac
}

inspect_setting() {
  file=${3#* }
  [ "$2" != moved ] || [ "$(stamp "$file.rpmsave")" = "${3%% *}" ] || rpm -q --quiet "$1" ||
    forecast lacks "package $1" "$file.rpmsave"
}
