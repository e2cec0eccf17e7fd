args: {}
done: {rebooted: true, elapsed: 41.5}
reply: |
  boot=4e5f-6a7b/11
  me=0
  system=running
  units
none: nothing to do
result: rebooted = true, elapsed = 41.5
