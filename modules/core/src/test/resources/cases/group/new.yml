args: {name: app, gid: 1500, system: true}
reply: |
  me=0
undo: steps
acts:
  - {kind: CREATE, subject: group app, description: "new, gid 1500"}
result: name = app, gid = 1500
