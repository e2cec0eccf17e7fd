# Writes the priorities of a member into its unit, and gives them to the running process. $1 the unit, $2 the text of the
# drop-in; empty to remove it. Behind this stands since.sh
# include: durable.sh
# include: attributes.sh
folder=/etc/systemd/system/$1.d
file=$folder/50-priority.conf
if [ -n "$2" ]; then
  mkdir -p "$folder" && write_file "$file" "$2" || exit
elif [ -e "$file" ]; then
  rm -f -- "$file" || exit
  rmdir "$folder" 2>/dev/null
  flush "$file"
fi
# Weights are in force with it (systemd's unit-serialize.c, unit_deserialize).
systemctl daemon-reload || exit
unit=$(systemctl show -p Nice -p IOSchedulingClass -p IOSchedulingPriority -p OOMScoreAdjust -- "$1")
of() { printf '%s\n' "$unit" | sed -n "s/^$1=//p"; }
class=$(of IOSchedulingClass) level=$(of IOSchedulingPriority)
# What systemd says of a unit that has none.
if [ "$class $level" = '2 4' ]; then class=0 level=0; fi
find_etcd "$(systemctl show -p MainPID --value -- "$1")" "$(systemctl show -p ControlGroup --value -- "$1")"
[ -n "$pid" ] || exit 0
# Each thread has its own. Twice, for those that an old one has started meanwhile; the next look tells whether it could be.
cd "/proc/$pid/task" || exit
for _ in 1 2; do
  ionice -c "$class" -n "$level" -p [0-9]*
  renice -n "$(of Nice)" -p [0-9]*
done >/dev/null 2>&1
{ of OOMScoreAdjust > "/proc/$pid/oom_score_adj"; } 2>/dev/null
[ -n "$2" ] || exit 0
# The process has all that the drop-in says, which so must not look newer than it.
set -- "$file" "$(stat -L -c %Y -- "$(systemctl show -p FragmentPath --value -- "$1")")"
