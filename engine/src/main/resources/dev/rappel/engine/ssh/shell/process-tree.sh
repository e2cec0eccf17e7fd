# shellcheck disable=SC2154 # variables are shared with the scripts that this one is joined to
# shellcheck disable=SC2086 # lists are split into words
scan() {
  for f in /proc/[0-9]*/stat; do
    read -r line <"$f" || continue
    p=${line%% *}
    set -- ${line##*) }
    echo "$p:$2:$4:${20}"
  done 2>/dev/null
}
# No here-documents: some shells write them to files, for which there may be no room.
part() {
  IFS=:
  set -- $1
  unset IFS
  p=$1 parent=$2 s=$3 b=$4
}
session_of() {
  read -r line <"/proc/$1/stat" || return 0
  set -- ${line##*) }
  echo "$4"
}
# The script is the shell's one child; whoever is younger was started by it.
meet() {
  session=$(session_of "$top" 2>/dev/null)
  [ "$session" != "$(session_of $$)" ] || session=none
  [ "$session" ] || session=none
  born=none child=none
  for one in $(scan); do
    part "$one"
    [ "$parent" != "$top" ] || { born=$b child=$p; break; }
  done
  [ $born != none ] || session=none
}
# Whoever belongs to the processes $*, and these.
members() {
  all=$(scan)
  found=" $* "
  more=yes
  while [ "$more" ]; do
    more=
    for one in $all; do
      part "$one"
      case $found in
        *" $p "*) continue ;;
        *" $parent "*) ;;
        *)
          [ "$s" = "$session" ] || continue
          [ "$b" -gt $born ] || { [ "$b" = $born ] && [ "$p" -gt $child ]; } || continue
          ;;
      esac
      found="$found$p "
      more=yes
    done
  done
  echo "$found"
}
