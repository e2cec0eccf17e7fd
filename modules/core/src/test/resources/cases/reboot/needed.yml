args: {only_if_needed: true}
reply: |
  boot=0a1b-2c3d/11
  me=0
  system=degraded
  needs=kernel 6.1.0-27-amd64 is installed, 6.1.0-25-amd64 runs
  units
undo: steps
acts:
  - {kind: INTERRUPT, subject: host, description: reboot}
