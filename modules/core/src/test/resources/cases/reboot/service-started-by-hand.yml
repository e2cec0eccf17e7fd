args: {}
reply: |
  boot=0a1b-2c3d/11
  me=0
  system=running
  units
  Id=app.service
  ActiveState=active
  SubState=running
  UnitFileState=disabled

  Id=console-getty.service
  WantedBy=getty.target
  ActiveState=active
  SubState=running
  UnitFileState=disabled
undo: steps
acts:
  - kind: INTERRUPT
    subject: host
    description: "reboot; these services are not enabled and will not start at boot: app.service"
