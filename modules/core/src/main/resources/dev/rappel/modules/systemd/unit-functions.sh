# shellcheck disable=SC2034 # variables are shared with the scripts that this one is joined to
# shellcheck disable=SC1007 # `name=` clears a variable
# shellcheck disable=SC2046,SC2086 # lists are split into words
u=$1
note=/run/rappel/units/$u
nl='
'
# Adds files: single ones, those that a pattern stands for, and all in a folder. $1 their names, a line each
add() {
  IFS=$nl; set +f
  for f in $1; do
    if [ -d "$f" ]; then
      folders=$folders$nl$(find "$f" -type d) files=$files$nl$(find -L "$f" -type f)
    else files=$files$nl$f
    fi
  done
  IFS=' '
}
load() {
  all=$(systemctl show -p Id,Names,LoadState,ActiveState,SubState,UnitFileState,MainPID \
    -p NeedDaemonReload,FragmentPath,SourcePath,Result,InvocationID,Type,RemainAfterExit \
    -p ExecMainStartTimestampMonotonic,ActiveEnterTimestampMonotonic,InactiveExitTimestampMonotonic \
    -p Triggers,TriggeredBy,NRestarts,Job,CanReload \
    -p ExecMainCode,ExecMainStatus \
    -p TimeoutStopUSec,TimeoutStartUSec,TimeoutUSec \
    -p WantedBy,RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo \
    -p DropInPaths,EnvironmentFiles,ExecStart -- "$u") || return
  say= bad= state= sub= reload= pid= main= restarts=0 needed= entered= inactive_until= invocation= known= files= folders= program= real=
  names=$u fragment= triggers= triggered= enabled= made= own=${READS:-}
  IFS=$nl; set -f
  for l in $all; do
    v=${l#*=}
    case $l in
    DropInPaths=*) known=$v; continue ;;
    EnvironmentFiles=*) own=$own$nl${v%%" (ignore_errors="*}; continue ;;
    ExecStart=*) [ -n "$program" ] || { v=${v#"{ path="}; program=${v%%" ;"*}; }; continue ;;
    Names=?*) names=$v ;;
    # It failed and its file went: whatever lies there now, only a reload makes systemd look at it.
    LoadState=error) reload=yes ;;
    LoadState=bad-setting) bad=yes ;;
    LoadState=not-found)
      # A generator makes a unit of such a file, once systemd is told to read its files.
      for f in /etc/containers/systemd/"${u%.service}".container /etc/init.d/"${u%.service}"; do
        [ ! -f "$f" ] || l=LoadState=loaded made=generated reload=yes files=$files$nl$f
      done ;;
    ActiveState=*) state=$v ;;
    SubState=*) sub=$v ;;
    UnitFileState=*) enabled=$v ;;
    NeedDaemonReload=yes) reload=yes ;;
    MainPID=*) pid=$v ;;
    NRestarts=?*) restarts=$v ;;
    RequiredBy=* | RequisiteOf=* | BoundBy=* | ConsistsOf=* | PropagatesStopTo=*) needed=$needed${v:+ $v}; continue ;;
    ExecMainStartTimestampMonotonic=*) main=$v ;;
    ActiveEnterTimestampMonotonic=*) entered=$v ;;
    InactiveExitTimestampMonotonic=*) inactive_until=$v ;;
    InvocationID=*) invocation=$v ;;
    FragmentPath=*) fragment=$v files=$files$nl$v ;;
    # All mounts are made of one file.
    SourcePath=/etc/fstab) ;;
    SourcePath=*) files=$files$nl$v ;;
    Triggers=*) triggers=$v ;;
    TriggeredBy=*) triggered=$v ;;
    esac
    say=$say$l$nl
  done
  IFS=' '
  for f in $known; do files=$files$nl$f; done
  set +f
  unread "$names" "$fragment" "$known"
  for f in $unread; do files=$files$nl$f reload=yes; done
  if [ -n "$triggers" ] && [ "$reload" != yes ]; then
    IFS=$nl
    for l in $(systemctl show -p Names,FragmentPath,DropInPaths,NeedDaemonReload -- $(IFS=' '; printf '%s\n' $triggers)); do
      case $l in
      Names=*) names=${l#*=} ;;
      FragmentPath=*) fragment=${l#*=} ;;
      DropInPaths=*) IFS=' '; unread "$names" "$fragment" "${l#*=}"; IFS=$nl; [ -z "$unread" ] || reload=triggered ;;
      NeedDaemonReload=yes) reload=triggered ;;
      esac
    done
  fi
  add "$own"
  [ -n "$program" ] || return 0
  # As readlink -f does it, which is needed only where the file itself is a link.
  case $program in
  /*/*) cd -P -- "${program%/*}" 2>/dev/null && real=${PWD%/}/${program##*/}; cd / ;;
  esac
  [ -n "$real" ] && [ ! -L "$real" ] || real=$(readlink -f -- "$program")
  files=$files$nl$program
  [ "$real" = "$program" ] || files=$files$nl$real
}
# What systemd does not like about the unit; with the places in its files last.
complaint() {
  said=$(systemd-analyze verify -- "$u" 2>&1 | grep -F -- "$u")
  printf '%s
' "$said" | grep -v '^/'
  printf '%s
' "$said" | grep '^/'
}
# What says "now" is a pipe that is made for it: its time and the files' are of one clock. The coreutils of
# Ubuntu 25.10 have fractions of a second only in %z, not in %.9Z.
stamps() {
  there= gone=
  IFS=$nl; set -f
  for f in $files; do
    if [ -f "$f" ]; then there=$there$nl$f; else gone=${gone}file:$f=none$nl; fi
  done
  IFS=' ' read -r up _ < /proc/uptime
  stamp=$(IFS= read -r l < /proc/self/stat; echo "$l"; TZ=UTC0 stat -L --printf 'file:%n=%z %d %i %s\n' - -- $there <&1)
  born=${stamp%%"$nl"*}
  stamp=${stamp#*"$nl"}
  now=${stamp%%"$nl"*}
  stamp=${stamp#"$now"}$nl$gone
  now=${now#*=}
  now=${now%% +*}
}
# Adds the links on the way to a file that is there, also those among its folders: current in /opt/current/app.
follow() {
  at=$1
  while :; do
    d=$at top=
    while [ -n "$d" ]; do [ ! -L "$d" ] || top=$d; d=${d%/*}; done
    [ -n "$top" ] || return 0
    case $links$nl in *"$nl$top$nl"*) ;; *) links=$links$nl$top ;; esac
    to=$(readlink -- "$top")
    case $to in /*) ;; *) to=${top%/*}/$to ;; esac
    at=$to${at#"$top"}
  done
}
# Sets age to how long before that pipe a process was started, in hundredths of a second. The kernel tells both
# by one clock; in some containers /proc/uptime has another one.
age() {
  { IFS= read -r l < "/proc/$1/stat"; } 2>/dev/null && tick "$l" && age=$tick && tick "$born" && age=$((tick - age))
}
tick() { IFS=' '; set -f; set -- ${1##*") "}; [ $# -gt 19 ] && shift 19 && tick=$1; }
# What was noted of this very life of the unit; hashes are good for any.
recall() {
  kept= noted=
  [ -r "$note" ] || return 0
  while IFS= read -r l; do kept=$kept$l$nl; done < "$note"
  case $kept in "$invocation "*) noted=${kept%%"$nl"*} ;; esac
}
# Sets print, and hashes: those of single files.
print() {
  text= hashes=
  IFS=$nl; set -f
  for f in $(printf '%s\n' $files | sort -u); do
    h=none
    if [ -f "$f" ]; then
      s=${stamp#*"${nl}file:$f="}
      s=file:$f=${s%%"$nl"*}
      case $kept in
      *"$nl$s sha256="*) h=${kept#*"$nl$s sha256="} h=${h%%"$nl"*} ;;
      *) h=$(sha256sum < "$f") h="${h%% *}  -" ;;
      esac
      hashes=$hashes$s\ sha256=$h$nl
    fi
    text=$text$f$nl$h$nl
  done
  print=$(printf %s "$text" | sha256sum)
  print=${print%% *}
}
keep() {
  (umask 022 && { [ -d /run/rappel/units ] || mkdir -p /run/rappel/units; } &&
    printf '%s %s%s--\n%s' "$invocation" "$print" "$stamp" "$hashes" > "$note.new" &&
    mv -f "$note.new" "$note")
}
remember() { recall && stamps && print && keep; }
