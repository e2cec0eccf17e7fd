args: {name: vm.swappiness, value: 60, sysctl_set: true}
reply: |
  me=0
  path=/etc/sysctl.conf
  file=dm0uc3dhcHBpbmVzcz02MAojIGEgbm90ZQpuZXQvaXB2NC9pcF9mb3J3YXJkID0gMAo=
  live=30
  settable=yes
undo: steps
acts:
  - {kind: CHANGE, subject: vm.swappiness, description: 30 → 60}
