# Precedes a script that interrupts a member under the claims in $rappel_claims. For each, a watchdog shows other runs
# that the script is running, and kills it and its shell after $rappel_deadline seconds.
# shellcheck disable=SC2154 # set by the caller
read -r rappel_script _ </proc/self/stat

rappel_uptime() {
  read -r now _ </proc/uptime
  now=${now%%.*}
}

rappel_is_held() {
  renewal=''
  while read -r line; do
    [ "$line" != lapsed ] || return 1
    renewal=$line
  done <"$rappel_claim" && rappel_uptime &&
    [ $((now - ${renewal%% *})) -le "$rappel_validity" ]
}

# Sets session to the process that serves the script's SSH connection.
rappel_find_session() {
  session=$$
  while [ "$session" -gt 1 ]; do
    # hidepid hides sshd even from its own user.
    read -r line <"/proc/$session/stat" || return
    case $line in *' (sshd'* | *' (dropbear'*) return ;; esac
    # shellcheck disable=SC2086 # split into fields
    set -- ${line##*) }
    session=$2
  done
  session=self
}

rappel_watch() {
# include: process-evidence.sh
  trap '' HUP
  rappel_uptime
  end=$((now + rappel_deadline))
  rappel_find_session
  while sleep 1 && ! process_has_ended "$rappel_script"; do
    if process_has_ended "$session"; then
      session=self
      cat <&5 7<&- &
      cat <&6 7<&- &
    fi
    rappel_uptime
    if [ "$now" -gt "$end" ]; then
      setsid sh -c "$rappel_kill" sh $$ - - &
      return
    fi
  done
}

for rappel_claim in $rappel_claims; do
  # The watchdog is not a child of the script, which may wait for all of its children.
  (
    PATH=/usr/sbin:/usr/bin:/sbin:/bin:$PATH
    exec 5</dev/null 6</dev/null 8>&-
    # With a second reader, output after the loss of the connection does not kill the script with SIGPIPE.
    out=/proc/$rappel_script/fd
    if [ -p "$out/1" ] && [ -r "$out/1" ] && [ -p "$out/2" ]; then exec 5<"$out/1" 6<"$out/2"; fi
    [ ! -r "$rappel_claim" ] || { exec 7<"$rappel_claim" && flock -s -w 5 7; }
    rappel_watch </dev/null >/dev/null 2>&1 &
    [ -z "$rappel_on_lapse" ] || rappel_is_held
  ) 2>/dev/null || eval "$rappel_on_lapse"
done
unset -f rappel_uptime rappel_is_held rappel_find_session rappel_watch
unset rappel_script rappel_claim rappel_claims rappel_validity rappel_deadline rappel_kill rappel_on_lapse
