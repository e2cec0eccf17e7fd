# shellcheck shell=sh
# Lists the static pods that run one of the binaries $@, in fields that tabs separate:
#   kubelet running|stopped
#   pod BINARY STATE MANIFEST   STATE is "removed" if no manifest defines the pod, "changed" if one has changed since
#                               the process started and no kubelet may have acted on that yet, or else "current"
has_kubelet || exit 0
need grep sed sort stat date
if kubelet_runs; then echo 'kubelet running'; else echo 'kubelet stopped'; fi

# A kubelet lists the directory every 20 seconds.
reaction_time=30
now=$(date +%s)
read -r uptime _ < /proc/uptime
boot=$((now - ${uptime%.*}))

# The lifetime of the kubelet's latest process, in seconds since the epoch. Both are 0 if systemd does not know it.
began=0 ended=0
while IFS='=' read -r property microseconds; do
  case $property=$microseconds in
    ExecMainStartTimestampMonotonic=[1-9]*) began=$((boot + microseconds / 1000000)) ;;
    ExecMainExitTimestampMonotonic=[1-9]*) ended=$((boot + microseconds / 1000000)) ;;
  esac
done <<X
$(systemctl show -p ExecMainStartTimestampMonotonic,ExecMainExitTimestampMonotonic kubelet 2>/dev/null)
X
kubelet=$(processes kubelet | sed -n '1s/ .*//p')
if [ -n "$kubelet" ]; then began=$(start_of "$kubelet") began=${began%.*} ended=$now; fi

# Succeeds if that process has run for long enough after time $1.
is_seen() { [ "$began" != 0 ] && [ $((ended - (began > $1 ? began : $1))) -ge $reaction_time ]; }

# Prints "TIME FILE" for the most recently changed of the files that define the pod of binary $1.
latest_manifest() {
  manifest_directories | while IFS= read -r directory; do
    for file in "${directory%/}"/*; do
      [ -f "$file" ] || continue
      case ${file##*/} in
        "$1".*) ;;
        *) grep -qsE "(^ *- +|\[ *|^ *)[\"']?(/[^ \"']*/)?$1[\"']? *(\$|,|\])" "$file" || continue ;;
      esac
      echo "$(changed_at "$file") $file"
    done
  done | sort -n | sed -n '$p'
}

for binary; do
  oldest=$(processes "$binary" | while read -r pid supervisor; do
    [ "$supervisor" != pod ] || start_of "$pid"
  done 2>/dev/null | sort -n | sed -n '1s/\..*//p')
  [ -n "$oldest" ] || continue
  latest=$(latest_manifest "$binary")
  if [ -n "$latest" ]; then
    state=changed manifest=${latest#* }
  else
    state=removed manifest=$(manifest_directories | sed -n '1s,/*$,,p')/$binary.yaml
  fi
  changed=$(changed_at "$manifest")
  if [ "$oldest" -gt "$changed" ] || is_seen "$changed"; then state=current; fi
  printf 'pod %s\t%s\t%s\n' "$binary" "$state" "$manifest"
done
