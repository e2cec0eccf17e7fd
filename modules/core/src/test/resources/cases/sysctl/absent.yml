args: {name: vm.swappiness, state: absent}
reply: |
  me=0
  path=/etc/sysctl.conf
  file=dm0uc3dhcHBpbmVzcz02MAojIGEgbm90ZQpuZXQvaXB2NC9pcF9mb3J3YXJkID0gMAo=
  live=60
undo: steps
shows: "vm.swappiness=60⏎# a note⏎net/ipv4/ip_forward = 0⏎ → # a note⏎net/ipv4/ip_forward = 0⏎"
acts:
  - {kind: CHANGE, subject: /etc/sysctl.conf, description: content}
