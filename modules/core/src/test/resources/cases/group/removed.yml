args: {name: app, state: absent}
reply: |
  me=0
  group=app:x:1500:ann,bob
undo: steps
acts:
  - {kind: REMOVE, subject: group app, description: gid 1500}
