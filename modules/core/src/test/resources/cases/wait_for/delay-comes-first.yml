args:
  path: /run/app/ready
  delay: 2
reply: |
  stamp=there
acts:
  - kind: CHECK
    subject: /run/app/ready
    description: exists
undo: nothing
