args:
  path: /run/app/ready
reply: |
  stamp=none
acts:
  - kind: CHECK
    subject: /run/app/ready
    description: exists
undo: nothing
