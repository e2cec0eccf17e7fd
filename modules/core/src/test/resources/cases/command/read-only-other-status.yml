args:
  cmd: systemctl is-active app
  read_only: true
  ok: [0, 3]
status: 3
none: nothing to do
reply: |
  inactive
