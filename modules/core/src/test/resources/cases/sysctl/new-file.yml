args: {name: net.ipv4.tcp_rmem, value: 4096 131072 6291456, sysctl_file: /etc/sysctl.d/50-app.conf}
reply: |
  me=0
  path=/etc/sysctl.d/50-app.conf
  live=4096 131072  6291456 
  settable=yes
undo: steps
shows: " → net.ipv4.tcp_rmem = 4096 131072 6291456⏎"
acts:
  - {kind: CREATE, subject: /etc/sysctl.d/50-app.conf, description: 'new, 0644, root:root'}
