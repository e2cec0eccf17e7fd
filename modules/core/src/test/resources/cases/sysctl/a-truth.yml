args: {name: net.ipv4.ip_forward, value: yes}
reply: |
  me=0
  path=/etc/sysctl.conf
  file=bmV0LmlwdjQuaXBfZm9yd2FyZCA9IDEK
  live=1
  settable=yes
none: nothing to do
