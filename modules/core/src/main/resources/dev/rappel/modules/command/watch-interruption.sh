# shellcheck shell=sh
# Reports how far an interruption has come. $1 lists process IDs; the other parameters are units.
# running PID   for each process that has not ended
# unit NAME LOAD_STATE ACTIVE_STATE ACTIVE_SINCE JOB
# include: process-evidence.sh
set -f
for pid in $1; do
    if read -r line 2> /dev/null < "/proc/$pid/stat"; then
        case ${line##*) } in [ZX]*) continue ;; esac
    elif process_has_ended "$pid"; then
        continue
    fi
    echo "running $pid"
done
shift
for unit; do
    shown=$(systemctl show -p LoadState,ActiveState,ActiveEnterTimestampMonotonic,Job -- "$unit") || exit
    load='' active='' since='' job=''
    for property in $shown; do
        case $property in
            LoadState=*) load=${property#*=} ;;
            ActiveState=*) active=${property#*=} ;;
            ActiveEnterTimestampMonotonic=*) since=${property#*=} ;;
            Job=*) job=${property#*=} ;;
        esac
    done
    echo "unit $unit ${load:--} ${active:--} ${since:-0} ${job:-0}"
done
