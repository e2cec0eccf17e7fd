args: {name: app, state: started, enabled: true}
reply: |
  LoadState=not-found
  ActiveState=inactive
  UnitFileState=
  MainPID=0
earlier: [{kind: CREATE, subject: /etc/systemd/system/app.service}]
acts:
  - {kind: CHANGE, subject: app.service, description: enable}
  - {kind: CHANGE, subject: app.service, description: start}
undo: steps
