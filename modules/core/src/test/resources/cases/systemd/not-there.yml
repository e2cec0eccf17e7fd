args: {name: app, state: started}
reply: |
  LoadState=not-found
  ActiveState=inactive
  UnitFileState=
  MainPID=0
blocked: the host has no unit app.service that systemd can load (not-found) (for now)
