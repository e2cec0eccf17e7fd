args: {name: net.bridge.bridge-nf-call-iptables, value: 1}
reply: |
  me=0
  path=/etc/sysctl.conf
blocked: the kernel has no parameter net.bridge.bridge-nf-call-iptables (for now)
