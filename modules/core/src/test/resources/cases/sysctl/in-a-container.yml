args: {name: vm.swappiness, value: 10}
reply: |
  me=0
  path=/etc/sysctl.conf
  live=60
blocked: "cannot set vm.swappiness: the parameter is read-only, which is typical in containers"
