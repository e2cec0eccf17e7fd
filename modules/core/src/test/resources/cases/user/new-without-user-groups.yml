args: {name: app}
reply: |
  me=0
  passwd=
  shared_group=users
  group=
undo: steps
acts:
  - {kind: CREATE, subject: user app, description: new}
  - {kind: CREATE, subject: /home/app, description: "new, app:users"}
