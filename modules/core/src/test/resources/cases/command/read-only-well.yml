args:
  cmd: cat /etc/hostname
  read_only: true
none: nothing to do
reply: |
  host1
