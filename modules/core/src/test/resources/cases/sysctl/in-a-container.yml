args: {name: vm.swappiness, value: 10}
reply: |
  me=0
  path=/etc/sysctl.conf
  live=60
blocked: "the host may not set vm.swappiness: it is read-only, as is usual in a container"
