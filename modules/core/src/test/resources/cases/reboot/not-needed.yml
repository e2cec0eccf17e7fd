args: {only_if_needed: true}
reply: |
  boot=0a1b-2c3d/11
  me=0
  system=running
  units
none: nothing to do
result: rebooted = false, elapsed = 0.0
