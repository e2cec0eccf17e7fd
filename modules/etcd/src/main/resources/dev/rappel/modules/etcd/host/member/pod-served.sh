# Fails with its last words when a member does not run any more
find_pod
[ -z "$pid" ] || exit 0
printf 'why %s\n' "it ended right after its start"
log=$(ls -t /var/log/pods/*etcd*/*/[0-9]*.log | head -n 1)
sed 's/^[^ ]* std[a-z]* [FP] //' -- "$log" | tail -n 200
exit 3
