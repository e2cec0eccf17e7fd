args: {name: app, state: started, reads: [/etc/app.conf]}
reply: |
  Id=app.service
  LoadState=loaded
  ActiveState=active
  SubState=running
  UnitFileState=enabled
  MainPID=41
  NeedDaemonReload=no
  FragmentPath=/etc/systemd/system/app.service
  Result=success
  InvocationID=aa
  Type=simple
  since=100000000
  now=2023-11-14 22:16:40.000000000
  up=200.00
  file:/etc/systemd/system/app.service=2023-11-14 22:13:20.000000000 +0000
  file:/usr/bin/app=2023-11-14 22:13:20.000000000 +0000
  exe=same
  note=aa pp
  print=pp
earlier: [{kind: CREATE, subject: /etc/app.conf}]
acts:
  - {kind: INTERRUPT, subject: app.service, description: restart}
undo: steps
