args: {name: app, gid: 1501}
reply: |
  me=0
  group=app:x:1500:
undo: steps
acts:
  - {kind: CHANGE, subject: group app, description: "gid 1500 → 1501"}
