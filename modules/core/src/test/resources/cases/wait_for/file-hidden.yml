args:
  path: /root/ready
reply: |
  stamp=hidden
fails: "the task's user may not access /root/ready: permission denied"
