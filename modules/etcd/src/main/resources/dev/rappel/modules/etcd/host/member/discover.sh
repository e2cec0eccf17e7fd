# What a host knows of its member, one thing a line: a word, and the rest of the line as it is; files in base64.
# Asked five times in a member's turn, so it starts few programs: each of them costs a millisecond or two.
# $1 unit, $2 what is known of files already
need uname env sed head stat nice sha256sum id date systemctl sort cut readlink base64 grep cat tr df timeout
u=$1 sums=$2
nl='
'
say() { printf '%s %s\n' "$1" "$2"; }
first() { { read -r word < "$1"; } 2>/dev/null || :; }
word=
first /etc/machine-id
machine=$word
names=$(uname -n -m)
arch=${names##* }
case $arch in x86_64) go=amd64 ;; aarch64) go=arm64 ;; *) go=$arch ;; esac
ask() {
  env -i PATH=/usr/bin:/bin ETCD_UNSUPPORTED_ARCH="$go" "$1" "$2" 2>/dev/null </dev/null |
    sed -n 's/^etcd[a-z]* [Vv]ersion: *//p' | head -n 1
}
# Sets h to what is known of k. Taking the line out of the whole text would cost a shell the square of its length.
known() {
  IFS=$nl
  set -f
  for h in $sums; do
    case $h in "$k "*) h=${h#* }; break ;; esac
    h=
  done
  set +f
  unset IFS
}
# Sets k to what tells a file from all others, and from itself once it has changed, and h to what is known of it
same="$machine:%d:%i:%s:%.9Y" keys=
key() {
  k=
  IFS=$nl
  set -f
  for l in $keys; do
    case $l in *" $1") k=${l%% *}; break ;; esac
  done
  set +f
  unset IFS
  [ -n "$k" ] || k=$(stat -L -c "$same" -- "$1" 2>/dev/null)
  h=
  [ -z "$k" ] || known
}
# Sets h if the binary $1, whose key is k, is a copy of a staged one that is known. Comparing costs less than hashing.
known_as_staged() {
  [ -n "$k" ] && [ -x "$1" ] || return 0
  own_key=$k
  for staged in /var/lib/rappel/etcd/*/"${1##*/}"; do
    [ -f "$staged" ] && key "$staged" && [ -n "$h" ] && cmp -s -- "$1" "$staged" 2>/dev/null && break
    h=
  done
  k=$own_key
}
# Sets s to the SHA-256 of a program and v to its version. A file that was looked at earlier in this
# run, and has not changed since, is not read again. $1 the file, $2 how to ask for the version
look() {
  key "$1"
  [ -n "$h" ] || known_as_staged "$1"
  if [ -n "$h" ]; then
    s=${h%% *}
    v=${h#* }
  else
    # With the processor's own instructions for it, where there are any.
    s=$(nice -n 10 openssl dgst -sha256 -r < "$1" 2>/dev/null || nice -n 10 sha256sum < "$1" 2>/dev/null)
    s=${s%% *}
    v=$(ask "$1" "$2")
    [ -z "$k" ] || sums="$k $s $v$nl$sums"
  fi
  [ -z "$k" ] || say sum "$k $s $v"
}
user=${rappel_id:-$(id)} user=${user#uid=}
say user "${user%%[!0-9]*}"
say arch "$arch"
say node "${names% *}"
say machine "$machine"
# When a process was started, in hundredths of a second, from the 22nd field of its stat; the second may hold anything
# (proc(5)). No other clock is asked: in LXC /proc/uptime is the container's, and systemd's times are the host's.
began() {
  set -- ${1##*) }
  ticks=0
  # A shell ends where it cannot shift.
  if [ $# -ge 20 ]; then shift 19; ticks=$1; fi
}
# A shell of its own for this, which was started just now.
clock=$(date +%s.%N; { read -r l < /proc/self/stat; } 2>/dev/null; printf '%s\n' "$l")
began "${clock#*"$nl"}"
# busybox has no fractions.
clock=${clock%%"$nl"*} clock=${clock%.%N} now=$ticks
say clock "$clock"
show_unit() {
  show=$(systemctl show "$u" -p Id -p LoadState -p ActiveState -p SubState -p Result -p MainPID \
  -p NRestarts -p ExecStart -p Environment -p EnvironmentFiles -p User -p Group -p WorkingDirectory -p Type \
  -p FragmentPath -p DropInPaths -p TimeoutStartUSec -p TimeoutStopUSec -p NeedDaemonReload \
  -p InvocationID -p ControlGroup -p UnitFileState -p Job -p SourcePath \
  -p RequiredBy -p RequisiteOf -p BoundBy -p ConsistsOf -p PropagatesStopTo 2>&1) || {
    printf '%s\n' "$show" >&2
    exit 1
  }
}
show_unit
manifest= container= standalone= kept_container= clients= source= relabelled=0
case $show in *LoadState=not-found*) find_manifest; [ -n "$manifest" ] || adopt ;; esac
case $show in *LoadState=not-found*) [ ! -d "$folder" ] || say parking "$parking" ;; esac
fragment= dropins= envs= main=0 group= starts= id=$u
while IFS= read -r l; do
  say show "$l"
  case $l in
  Id=*) id=${l#*=} ;;
  FragmentPath=*) fragment=${l#*=} ;;
  SourcePath=*) source=${l#*=} ;;
  DropInPaths=*) dropins=${l#*=} ;;
  # systemd 219 leaves out the s.
  EnvironmentFiles=* | EnvironmentFile=*) l=${l#*=} envs="$envs ${l% (ignore_errors=*}" ;;
  MainPID=*) main=${l#*=} ;;
  ControlGroup=*) group=${l#*=} ;;
  ExecStart=*) starts="$starts$l$nl" ;;
  esac
done <<X
$show
X
# They count from the next start on, before which systemd is told to read them.
unread=
[ -n "$manifest$standalone" ] || unread "$id" "$fragment" "$dropins"
if [ -n "$unread" ]; then
  say show NeedDaemonReload=yes
  case $unread in /*) fragment=${unread%% *} ;; esac
  # shellcheck disable=SC2086 # many files
  set -- $unread $dropins
  dropins=$(for f in "$@"; do case $f in *.conf) echo "${f##*/} $f" ;; esac; done | LC_ALL=C sort -s -u -k 1,1 | cut -d ' ' -f 2)
  # shellcheck disable=SC2086 # many files
  envs="$envs $(sed -n 's/^ *EnvironmentFile *= *-*//p' $unread)"
fi
pid= exe= cwd=
find_etcd "$main" "$group"
[ -n "$manifest$standalone" ] || unit_container
[ -z "$container" ] || need find chroot
[ -z "$manifest" ] || need tac
[ -z "$container" ] || ask() { ask_as_nobody "$@"; }
age=0
if [ -n "$pid" ]; then
  cwd=$(readlink "/proc/$pid/cwd")
  # A script may have read its files before it started etcd.
  l=
  { read -r l < "/proc/$main/stat" || read -r l < "/proc/$pid/stat"; } 2>/dev/null
  began "$l"
  age=$((now - ticks))
  say age "$age"
fi
seen=' '
texts=
# A file that was put back with its old text and time has changed all the same; since.sh has noted when, and earlier
# versions of it in whole seconds where stat has no more.
noted=$nl
{ while read -r l; do noted=$noted$l$nl; done < /run/rappel/put-back; } 2>/dev/null
# Sets t to a file's mode, owner and times. cp -p and rsync -a bring a file with its old time; then only the time of its
# last change of any kind tells that it is new here.
when() {
  t=$(stat -L -c '%Y %y %Z %z %a,%U:%G' -- "$1")
  moments "$t"
  t=${t##* },$since
  since=${since#*,}
  case $noted in *"$nl$since $1$nl"* | *"$nl${since%.*} $1$nl"*) t=${t%,*},0 ;; esac
  [ "${since%.*}" -gt "$relabelled" ] || t=${t%,*},0
}
# Tells a file by the place where it really lies, so that it is rewritten there and links to it stay links.
# $1 what it is to the member, $2 how the member is told its name
text() {
  case "$seen" in *" $2 "*) return ;; esac
  seen="$seen$2 " file=$2
  case $file in /*) ;; *) file=$cwd/$file ;; esac
  if [ ! -f "$file" ] || [ ! -r "$file" ]; then return; fi
  if [ -L "$file" ]; then
    moments "$(stat -c '%Y %y %Z %z' -- "$file")"
    since=${since#*,}
    file=$(readlink -f -- "$file")
    say link "$since $file $2"
  elif [ "$file" != "$2" ]; then
    say link "0 $file $2"
  fi
  if [ "$file" != "$2" ]; then
    case "$seen" in *" $file "*) return ;; esac
    seen="$seen$file "
  fi
  when "$file"
  case $1${container:+ of a container}${pid:+ that runs} in
  trusted* | 'script that runs') say text "$1 $t  $file" ;;
  *)
    texts="$texts $file"
    encoded=$(base64 -w0 < "$file") || exit
    say text "$1 $t $encoded $file"
    ;;
  esac
}
# A script between the unit and etcd, and the files that it reads by their names. $1 a line or a text of a shell's
readers='source|cat|grep|sed|awk|cut|head|tail|jq|yq'
reads() {
  while IFS= read -r l; do
    l=${l##*[<\"\' ]}
    case $l in /dev/* | /proc/* | /sys/* | /var/log/* | *.pid) ;; /*) text script "$l" ;; esac
  done <<X
$(printf '%s\n' "$1" | grep -v '^ *#' | grep -oE "(^|[ ;&|(=\`])(\.|$readers) [^;&|<>]*/[^ ;&|)\"'\`]+|<[ \"']*/[^ ;&|)\"'\`]+")
X
}
scripts() {
  way=${starts#*path=} way=${way%% *}
  if [ -n "$pid" ] && [ "$way" -ef "/proc/$pid/exe" ]; then return; fi
  reads "${starts#*argv\[\]=}"
  # shellcheck disable=SC2086 # many words
  for f in $starts; do
    f=${f#path=} f=${f#argv\[\]=}
    case $f in /*) ;; *) continue ;; esac
    if [ -f "$f" ] && [ "$(head -c 2 < "$f" 2>/dev/null)" = '#!' ]; then
      text script "$f"
      reads "$(cat "$f")"
    fi
  done
}
configs= datas= trusted=
# Keeps an option of the member's that names a file. $1 its name, as a flag, a variable or a key, $2 its value
given() {
  case $1 in
  config-file | ETCD_CONFIG_FILE) configs="$configs $2" ;;
  data-dir | ETCD_DATA_DIR) datas="$datas $2" ;;
  # In a mapping with braces something follows it.
  *trusted-ca-file | *TRUSTED_CA_FILE) trusted="$trusted ${2%[,\}]}" ;;
  esac
}
# Keeps what is said of options in a unit, an EnvironmentFile or a configuration file, and by systemd, which knows
# what a unit's %i stands for. $1 their names
said() {
  while IFS= read -r l; do
    name=${l%%[=: ]*}
    l=${l#"$name"}
    while :; do case $l in [=:\ \"\']*) l=${l#?} ;; *) break ;; esac; done
    given "$name" "$l"
  done <<X
$(# shellcheck disable=SC2086 # several files
  printf '%s\n' "$show" | grep -hoE "($1)[=: ]+[\"']?[\"']?[^ \"']+" - $texts)
X
}
# A drop-in that was deleted leaves no file that is newer than the process, but a newer folder, or none in a newer one.
# Then what the process was told is compared with what its unit says, and with what systemd tells all that it starts.
dropped() {
  case $keys in *" /etc/systemd/system"*) ;; *) return ;; esac
  t=${keys%%" /etc/systemd/system"*} t=${t##*:}
  # In whole seconds, and rather once too often.
  [ "${t%.*}" -ge $((${clock%.*} - age / 100 - 1)) ] && [ -r "/proc/$pid/environ" ] || return 0
  say dropped "$t"
  [ -z "$loose" ] || systemctl show-environment | sed -n 's/^ETCD_/common &/p; s/^GO[A-Z]/common &/p'
}
quadlet_sources
text unit "$fragment"
for f in $dropins; do text unit "$f"; done
for f in $envs; do text env "$f"; done
set -f
scripts
set +f
[ -z "$manifest" ] || draft_text
[ -z "$container" ] || { container_inputs; report_container; }
if [ -n "$pid" ]; then
  say pid "$pid"
  say exe "$exe"
  say cwd "$cwd"
  next=
  arguments=$(tr '\0' '\n' < "/proc/$pid/cmdline") || [ $? -lt 126 ] || exit
  variables=$(tr '\0' '\n' < "/proc/$pid/environ") || [ $? -lt 126 ] || exit
  while IFS= read -r a; do
    say cmdline "$a"
    [ -z "$next" ] || given "$next" "$a"
    next=
    case $a in
    -*=*) a=${a#-} a=${a#-}; given "${a%%=*}" "${a#*=}" ;;
    -*) next=${a#-} next=${next#-} ;;
    esac
  done <<X
$arguments
X
  loose=
  while IFS= read -r a; do
    case $a in
    ETCD_*) say environ "$a"; given "${a%%=*}" "${a#*=}" ;;
    GO[A-Z]*=*) say environ "$a" ;;
    *) continue ;;
    esac
    case $show in *"${a%%=*}="*) ;; *) loose=yes ;; esac
  done <<X
$variables
X
  while read -r k _ a _; do
    case $k in Uid:) uid=$a ;; Gid:) say owner "$uid:$a"; break ;; esac
  done < "/proc/$pid/status"
  # All that there is to look at, as a rule, with one question.
  d=${exe% (deleted)} d=${d%/*}
  keys=$(stat -L -c "$same %n" -- "/proc/$pid/exe" "$d/etcd" "$d/etcdctl" "$d/etcdutl" "$d"/etcd*.[0-9]* \
    /var/lib/rappel/etcd/*/etcd* "/etc/systemd/system/$id.d" /etc/systemd/system 2>/dev/null)
  dropped
  look "/proc/$pid/exe" --version
  [ -z "$manifest" ] || running_image
  say exe_sha "$s"
  say exe_version "$v"
fi
# A script around etcd or etcdctl, or around a container with them in it, is no program to be replaced.
is_program() {
  key "$1"
  [ -z "$h" ] || return 0
  # A shell would read it byte by byte, up to the first end of a line.
  case $(head -c 4 < "$1" 2>/dev/null) in ?ELF) ;; *) return 1 ;; esac
}
# Takes the first program that there is. $1 a path
etcd=
try() { if [ -z "$etcd$container" ] && [ -f "$1" ] && [ -x "$1" ] && is_program "$1"; then etcd=$1; fi; }
# Whole words only: an etcd may lie beside the etcd_start that starts another one.
IFS=" ;\"'=$nl"
set -f
# shellcheck disable=SC2086 # many words
set -- $starts
set +f
unset IFS
for p in "$@"; do
  case $p in /*/etcd*) case ${p##*/etcd} in *[!-.v0-9]*) ;; *) try "$p" ;; esac ;; esac
done
if [ -n "$manifest" ]; then images; else try "${exe% (deleted)}"; fi
# Of a member that is down only the script that starts it can tell the program.
if [ -z "$etcd$pid" ]; then
  for f in "$@"; do
    case $f in /*) ;; *) continue ;; esac
    if [ ! -f "$f" ] || [ "$(head -c 2 < "$f" 2>/dev/null)" != '#!' ]; then continue; fi
    # What lies in an image is none of the host's.
    if grep -qwE 'docker|podman|nerdctl|rkt' < "$f"; then continue; fi
    # By its path, or by its name alone.
    for p in $(grep -v '^ *#' < "$f" | grep -oE "/[^ ;\"'=\$]*/etcd[-.v0-9]*( |\$)") \
      $(grep -qE '(^|[ ;&|])etcd( |$)' < "$f" && command -v etcd); do
      try "$p"
    done
  done
fi
# Tells of a link on the way to a program that names its version. One between folders counts only where nothing but files
# and etcd's own documents lie there. $1 the program's name, $2 its version, $3 a path on the way to it
turns() {
  at=$3
  while [ -n "$at" ]; do
    if [ -L "$at" ]; then
      to=$(readlink -- "$at")
      case $to in
      *"$2"[.0-9]* | *" "*) ;;
      *"$2"*)
        for f in "$at"/*; do
          case ${f##*/} in Documentation) ;; *) if [ -d "$f" ]; then return; fi ;; esac
        done
        say turn "$1 $at $to"
        return
        ;;
      esac
      case $to in /*) ;; *) to=${at%/*}/$to ;; esac
      turns "$1" "$2" "$to"
      return
    fi
    at=${at%/*}
  done
}
program() {
  if [ -z "$2" ] || [ ! -f "$2" ] || ! is_program "$2"; then return; fi
  kept=
  for f in "$2".[0-9]*.[0-9]*; do
    case $f in *.link) continue ;; esac
    [ -x "$f" ] || continue
    # Earlier releases, when they switched a version link, could keep the new tool under the old version's name.
    if [ "$1" != etcd ] && { [ -L "$2" ] || [ -L "${2%/*}" ]; } && [ "$(ask "$f" "$3")" != "${f#"$2".}" ]; then continue; fi
    # A damaged backup counts as missing, so that the plan asks for the release archive.
    if { read -r recorded_sum < "${f%/*}/.${f##*/}.rappel-sha256"; } 2>/dev/null; then
      look "$f" "$3"
      [ "$s" = "$recorded_sum" ] || continue
    fi
    kept=$kept,${f#"$2".}
  done
  look "$2" "$3"
  say program "$1 ${s:--} ${v:--} ${kept:--} $2"
  [ -z "$v" ] || turns "$1" "$v" "$2"
}
if [ -n "$etcd" ]; then
  d=${etcd%/*}
  [ -w "$d" ] || say fixed "$d"
  [ -L "$etcd" ] || say home "$(cd -P -- "$d" && pwd -P)"
  program etcd "$etcd" --version
  for n in etcdctl etcdutl; do
    if [ -f "$d/$n" ]; then program $n "$d/$n" version; else
      f=$(command -v $n)
      program $n "$f" version
      if [ $n = etcdutl ] && [ -z "$f" ] && [ ! -e "$d/$n" ] && [ -w "$d" ]; then say missing_etcdutl "$d/$n"; fi
    fi
  done
fi
# Tells what a process belongs to. $1 its folder in /proc
belongs() {
  other="process ${1#/proc/}"
  while IFS= read -r l; do
    case $l in *.service*) l=${l%%.service*} other=${l##*/}.service; break ;; esac
  done < "$1/cgroup"
  [ "$other" = "$id" ] || say other "$other"
}
# Whoever else runs that program would start with the new one next time; so would who still runs an earlier one, which
# stays beside it. Names would cost more to look at than files.
if [ -n "$etcd" ]; then
  for p in /proc/[0-9]*; do
    for f in "$etcd" "$etcd".[0-9]*.[0-9]*; do
      if [ "$p/exe" -ef "$f" ]; then
        [ "${p#/proc/}" = "$pid" ] || belongs "$p"
        break
      fi
    done
  done 2>/dev/null
fi
# Most members have nobody who goes down with them.
case $nl$show in
*"${nl}RequiredBy="[!$nl]* | *"${nl}RequisiteOf="[!$nl]* | *"${nl}BoundBy="[!$nl]* | *"${nl}ConsistsOf="[!$nl]* | \
  *"${nl}PropagatesStopTo="[!$nl]*)
  dependents "$id" | while IFS=' ' read -r unit way; do say down "$unit $way"; done
  ;;
esac
# While the host boots, what does not run yet may be about to.
case $show in *ActiveState=active*) ;; *) say system "$(systemctl is-system-running 2>/dev/null)" ;; esac
# Whoever named a unit that is not there, or is not etcd's, will want to know where etcd runs.
if [ -z "$pid" ]; then
  case $show in
  *LoadState=not-found* | *ActiveState=active*) etcd_elsewhere | while IFS= read -r l; do say elsewhere "$l"; done ;;
  esac
fi
# What was written when the configuration was brought to another minor, and what stood there before.
for f in /var/lib/rappel/etcd/config/"$id".*; do
  [ -f "$f" ] || continue
  minor=${f#*"/config/$id."} original=
  while read -r sum p; do
    if [ "$sum" = to ]; then say went "$minor $p"; continue; fi
    if [ "$sum" = kept ]; then original=$p; continue; fi
    was=${p%/*}/.${p##*/}.rappel-$minor
    if [ -z "$original" ]; then
      # Released versions noted no digest, and a power cut could empty their backup.
      if [ -s "$was" ]; then was="=$(base64 -w0 < "$was")"; elif [ -f "$was" ]; then was=!; else was=-; fi
    else
      [ "$(sha256sum 2>/dev/null < "$was")" = "$original  -" ] || was=$p
      if [ "$(sha256sum 2>/dev/null < "$was")" = "$original  -" ]; then was="=$(base64 -w0 < "$was")"; else was=!; fi
    fi
    say past "$minor $sum $was $p"
    original=
  done < "$f"
done
places='data-dir|ETCD_DATA_DIR|trusted-ca-file|TRUSTED_CA_FILE'
said "config-file|ETCD_CONFIG_FILE|$places"
for f in $configs; do member_text config "$f"; done
[ -z "$configs" ] || said "$places"
for f in $trusted; do member_text trusted "$f"; done
# The running member's database is a file that it has mapped, whatever its configuration says by now.
open=
if [ -n "$pid" ]; then
  while read -r _ _ _ _ _ f; do
    case $f in */member/snap/db) open=${f%/member/snap/db}; break ;; esac
  done < "/proc/$pid/maps"
fi
if [ -n "$container" ]; then
  say open_data "$open"
  datas=$(for f in $datas $open; do on_host "$f"; echo "$path"; done)
  [ -z "$open" ] || { on_host "$open"; open=$path; }
  cwd=
fi
set --
data() {
  case "$seen" in *" $1 "*) return ;; esac
  if [ ! -d "$1" ]; then return; fi
  seen="$seen$1 "
  newest= at=0 db=0
  for g in "$1"/member/snap/*-*.snap; do if [ -f "$g" ]; then newest=$g; fi; done
  sizes=$(stat -c '%.3Y %s %n' -- ${newest:+"$newest"} "$1/member/snap/db" 2>/dev/null) || [ $? = 1 ] || exit
  while read -r since size g; do
    case $g in *.snap) at=$since ;; */db) db=$size ;; esac
  done <<X
$sizes
X
  newest=${newest##*/}
  if [ "$1" -ef "$open" ]; then its=open; else its=-; fi
  say data "${newest:--} $at $db $its $1"
}
for f in $datas $open ${cwd:+"$cwd"/*.etcd}; do
  case $f in /*) ;; *) f=$cwd/$f ;; esac
  before=$seen
  data "$f"
  [ "$seen" = "$before" ] || set -- "$@" "$f"
done
folders=$#
ready=
[ -n "$manifest$container" ] || ready=/var/lib/rappel/etcd
while [ -n "$ready" ] && [ ! -d "$ready" ]; do ready=${ready%/*}; done
[ -z "$ready" ] || need findmnt
[ -z "$ready" ] || case ,$(findmnt -n -o OPTIONS -T "$ready" 2>/dev/null), in *,noexec,*) say barred "$ready" ;; esac
for f in "${etcd%/*}" "$ready"; do if [ -d "$f" ]; then set -- "$@" "$f"; fi; done
df -Pk -- "$@" | {
  read -r _
  while read -r _ _ _ free _; do
    if [ "$folders" -gt 0 ]; then say free "$free $1"; else say room "$free $1"; fi
    folders=$((folders - 1))
    shift
  done
}
for f in /var/lib/rappel/etcd/*/etcd /var/lib/rappel/etcd/*/etcdctl /var/lib/rappel/etcd/*/etcdutl; do
  if [ -f "$f" ]; then
    version=${f#/var/lib/rappel/etcd/} n=${f##*/} how=version
    [ "$n" = etcd ] && how=--version
    look "$f" $how
    say staged "${version%%/*} $n $s"
  fi
done
[ -z "$pid" ] || [ -n "$(head -c 1 "/proc/$pid/cmdline" 2>/dev/null)" ] || say exited yes
exit 0
