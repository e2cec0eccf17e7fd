args: {name: app, state: started, enabled: true}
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
  loops=57
  ended=exited 3
  note=aa pp
  print=pp
blocked: "app.service is in a restart loop: systemd has restarted it 57 times; its main process exited with status 3 (for now)"
