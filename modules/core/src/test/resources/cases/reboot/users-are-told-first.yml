args: {pre_reboot_delay: 60, msg: kernel update}
reply: |
  boot=0a1b-2c3d/11
  me=0
  system=running
  units
undo: steps
acts:
  - {kind: CHECK, subject: users, description: "notify, then wait 60s"}
  - {kind: INTERRUPT, subject: host, description: reboot}
