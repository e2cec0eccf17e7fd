args: {name: net.bridge.bridge-nf-call-iptables, value: 1, ignoreerrors: true, sysctl_file: /etc/sysctl.d/50-app.conf}
reply: |
  me=0
  path=/etc/sysctl.d/50-app.conf
undo: steps
shows: " → net.bridge.bridge-nf-call-iptables = 1⏎"
acts:
  - {kind: CREATE, subject: /etc/sysctl.d/50-app.conf, description: 'new, 0644, root:root'}
result: "value = "
