# shellcheck disable=SC2086 # lists are split into words
# shellcheck disable=SC2088
folder=$1 creates=$2 removes=$3 unless=$4
case $folder in '~/'*) folder=$HOME/${folder#??} ;; esac
case $creates in '~/'*) creates=$HOME/${creates#??} ;; esac
case $removes in '~/'*) removes=$HOME/${removes#??} ;; esac
if [ -n "$folder" ]; then
  cd -- "$folder" 2>/dev/null || { echo folder; exit 0; }
fi
there() {
  pattern=$1 ifs=$IFS
  IFS=
  set -- $1
  IFS=$ifs
  for f do
    if [ -e "$f" ] || [ -L "$f" ]; then return 0; fi
  done
  case $(LC_ALL=C stat -- "$pattern" 2>&1) in *'Permission denied'*) echo denied; exit 0 ;; esac
  return 1
}
if [ -n "$creates" ] && there "$creates"; then echo creates; exit 0; fi
if [ -n "$removes" ]; then there "$removes" || { echo removes; exit 0; }; fi
if [ -n "$unless" ] && (use_host_locale; eval "$unless") < /dev/null > /dev/null 2>&1; then
  echo unless
  exit 0
fi
echo needed
