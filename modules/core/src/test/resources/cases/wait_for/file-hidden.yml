args:
  path: /root/ready
reply: |
  stamp=hidden
fails: "the task's user is not permitted to access /root/ready: permission denied"
