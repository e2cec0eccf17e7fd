args:
  path: /run/app/lock
  state: absent
reply: |
  stamp=there
acts:
  - kind: CHECK
    subject: /run/app/lock
    description: does not exist
undo: nothing
