args: {name: net.ipv4.ip_forward, value: 1}
reply: |
  me=0
  path=/etc/sysctl.conf
  file=dm0uc3dhcHBpbmVzcz02MAojIGEgbm90ZQpuZXQvaXB2NC9pcF9mb3J3YXJkID0gMAo=
  live=0
  settable=yes
undo: steps
shows: vm.swappiness=60⏎# a note⏎net/ipv4/ip_forward = 0⏎ → vm.swappiness=60⏎# a note⏎net.ipv4.ip_forward = 1⏎
acts:
  - {kind: CHANGE, subject: /etc/sysctl.conf, description: content}
  - {kind: CHANGE, subject: net.ipv4.ip_forward, description: 0 → 1}
result: value = 1
