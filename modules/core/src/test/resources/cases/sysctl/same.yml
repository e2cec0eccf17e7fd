args: {name: vm.swappiness, value: 60}
reply: |
  me=1000
  path=/etc/sysctl.conf
  file=dm0uc3dhcHBpbmVzcz02MAojIGEgbm90ZQpuZXQvaXB2NC9pcF9mb3J3YXJkID0gMAo=
  live=30
none: nothing to do
result: value = 30
