args: {name: app, state: started}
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
  exe=hidden
blocked: the task's user is not permitted to inspect which binary app.service runs
