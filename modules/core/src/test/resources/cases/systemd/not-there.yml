args: {name: app, state: started}
reply: |
  LoadState=not-found
  ActiveState=inactive
  UnitFileState=
  MainPID=0
blocked: systemd cannot load the unit app.service (not-found) (for now)
