args:
  cmd: x
  creates: /root/a
fails: 'cannot determine whether the command is needed: permission denied on the path in `creates` or `removes`'
reply: |
  denied
